"""Answers a request for a change that was not understood. It offers only an empty form, and so never guesses."""

from bot.adapters.slack.language.grammar.slots import find_typed_target
from bot.adapters.slack.language.phrasing import vocabulary
from bot.adapters.slack.language.typed_names import AmbiguousCommand, TypedNames, clean_word, quote_word

NOTHING_CHANGED = "Nothing was changed"


class ChangeNotUnderstood(AmbiguousCommand):
    """The parser adds the form to its suggestions."""


def offer_form(error: ChangeNotUnderstood, text: str, names: TypedNames) -> AmbiguousCommand:
    """The form has a host only if the request leaves no doubt about it."""
    words = [clean_word(word) for word in names.join_numbers(text.split())]
    targets = {find_typed_target(word.removesuffix("'s"), names) for word in words} - {""} or {names.thread.host}
    is_certain = len(targets) == 1 and vocabulary.EXCLUSIONS.isdisjoint(map(str.lower, words))
    target = targets.pop()
    form = f"propose {quote_word(target)}" if is_certain and target in names.hosts else "propose"
    message = str(error) if str(error).startswith(NOTHING_CHANGED) else f"{NOTHING_CHANGED}: {error}"
    return AmbiguousCommand(message, error.names, [*error.suggestions, form])
