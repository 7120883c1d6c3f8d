"""Parses the text after `/netdiag` or after a mention of the bot, as typed on a phone.

Text in a command's exact syntax is that command. Anything else is read as a sentence: the command whose keywords fit
best collects its arguments from it, and the result is parsed as if it had been typed.

Inventory names take precedence over keywords, and the target is optional in a thread. A sentence runs a command that
only reads. A command that changes state is offered instead (`AmbiguousCommand`), or opens a form. No word is dropped
silently: an unknown one is an error, or is listed in `Command.ignored`.
"""

import re
from collections.abc import Collection, Iterable
from contextlib import suppress
from dataclasses import replace
from functools import partial

from bot.adapters.slack.command import Command, CommandWord, is_complete_change_request
from bot.adapters.slack.command_spec import CommandSpec
from bot.adapters.slack.command_table import BY_NAME, COMMANDS, find_spec
from bot.adapters.slack.phrasing import vocabulary
from bot.adapters.slack.phrasing.collectors import find_target
from bot.adapters.slack.phrasing.help_topics import HELP_TOPICS, find_help_topic
from bot.adapters.slack.phrasing.patterns import is_topic, list_keywords, list_verbs, score_pattern
from bot.adapters.slack.phrasing.sentence import Kind, Sentence, Token, read_sentence, split_reason
from bot.adapters.slack.typed_names import (
    AmbiguousCommand,
    ThreadSubject,
    TypedNames,
    UsageError,
    clean_word,
    unknown_name_error,
)
from bot.adapters.slack.typed_text import strip_formatting
from bot.core.errors import RequestError
from bot.core.hosts.url import is_url
from bot.core.text import sanitize_text

MAX_LENGTH = 2_000
MAX_WORDS = 50
"""Maximum number of words, unless they are a reason. Each is compared with every name of the inventory."""
MAX_SUGGESTIONS = 5
SHORT_COMMAND_WORDS = 3
"""Up to this many words, an unknown word after a command's name is a mistake and not part of a sentence."""

_BOT_NAME = re.compile(r"^[\s:,]*(?:[/@]?netdiag(?=[\s:,]|$)[\s:,]*)*", re.IGNORECASE)
_DEFINITION_QUESTION = re.compile(
    r"(?:what(?: is|'?s) an?|define|explain|what does(?=.* mean\b)) (.+?)(?: mean)?[?.]*", re.I
)
_DIAGNOSE = BY_NAME["diagnose"]
_KEYWORDS = frozenset().union(
    list_keywords(pattern for spec in COMMANDS for pattern in spec.keywords),
    list_keywords(pattern for topic in HELP_TOPICS.values() for pattern in topic.keywords),
    filter(str.isalpha, BY_NAME),
    vocabulary.SHARED_WORDS,
)
_CHANGE_VERBS = frozenset().union(
    list_verbs(pattern for spec in COMMANDS if spec.changes_state for pattern in spec.keywords),
    ("approve", "apply", "fix", "revert", "roll-back", "rollback", "touch", "undo"),
) - {"don't", "no"}
"""The words that a negation cancels, together with the rest of their clause."""


def parse_command(
    text: str,
    playbooks: Collection[str],
    targets: Collection[str] = (),
    thread: ThreadSubject | None = None,
    hosts: Collection[str] = (),
) -> Command:
    """Parse a command. `targets` are the known names of hosts, groups and labels; the engine resolves globs.

    `hosts` are offered if the request names none. Raises RequestError with advice, or AmbiguousCommand if
    there is a command to offer.
    """
    if len(text) > MAX_LENGTH:
        raise RequestError(f"the command is too long ({len(text)} characters, the limit is {MAX_LENGTH})")
    names = TypedNames(targets, playbooks, thread, _KEYWORDS, hosts)
    plain_text = strip_formatting(text.lstrip(":, "), partial(_is_exact_name, names))
    if plain_text.partition(" ")[0] not in targets:
        plain_text = _BOT_NAME.sub("", plain_text)
    if not plain_text:
        return Command(CommandWord.FORM)
    spec, arguments = _split_command(plain_text, names)
    request, _ = split_reason(plain_text)
    word_count = len(request.split())
    too_long_error = RequestError(f"the command is too long ({word_count} words, the limit is {MAX_WORDS})")
    if word_count > MAX_WORDS and not (spec and spec.changes_state):
        raise too_long_error
    if spec is None:
        return _parse_sentence(plain_text, names)
    try:
        return _parse_arguments(spec, arguments, names)
    except RequestError as error:
        if word_count > MAX_WORDS:
            raise too_long_error from None
        return _parse_sentence_instead(plain_text, names, spec, error)


def _is_exact_name(names: TypedNames, word: str) -> bool:
    return bool(names.find_name(word) or names.find_playbook(word)) or word.lower() in BY_NAME


def _split_command(text: str, names: TypedNames) -> tuple[CommandSpec | None, str]:
    """The command that the first word names, and its arguments. A target starts a diagnosis."""
    words = text.split(maxsplit=1)
    first_word = words[0]
    rest = words[1] if len(words) > 1 else ""
    spec = BY_NAME.get(clean_word(first_word).rstrip(":").lower() or first_word)
    if spec and spec.reserved and first_word not in names.targets:
        return spec, rest
    label_key, equals, _ = first_word.partition("=")
    is_label = bool(equals) and "." not in label_key and not names.find_playbook(rest)
    is_lone_url = is_url(first_word) and not rest
    if names.find_target(first_word) or names.find_playbook(first_word) or is_label or is_lone_url:
        return _DIAGNOSE, text
    return spec, rest


def _parse_arguments(spec: CommandSpec, arguments: str, names: TypedNames) -> Command:
    try:
        command = spec.arguments.parse(spec.word, arguments, names)
    except UsageError as error:
        raise RequestError(f"{error}: {spec.usage}") from None
    if command.word is CommandWord.AGAIN:
        return parse_command(names.thread.rerun_command, names.playbooks, names.targets)
    return command


def _parse_sentence_instead(text: str, names: TypedNames, spec: CommandSpec, error: RequestError) -> Command:
    """Read text that starts like a command as a sentence. If that finds nothing better, the syntax error stands."""
    try:
        command = _parse_sentence(text, names)
    except AmbiguousCommand as sentence_error:
        has_suggestions = isinstance(error, AmbiguousCommand) and error.suggestions
        if has_suggestions and (spec.changes_state or not sentence_error.suggestions):
            raise error from None
        if spec.changes_state:
            raise AmbiguousCommand(
                f"{error}. {sentence_error}", sentence_error.names, sentence_error.suggestions
            ) from None
        raise
    except RequestError:
        raise error from None
    is_terse = len(text.split()) <= SHORT_COMMAND_WORDS and "'s " not in text  # a possessive makes it a sentence
    is_mistyped = command.ignored and is_terse and command.word is spec.word
    if is_mistyped or (command.word is CommandWord.FORM and spec is not _DIAGNOSE):
        raise error
    if spec.changes_state and command.word in (CommandWord.SWEEPS, CommandWord.SILENCES):
        raise AmbiguousCommand(str(error), (), [command.word.value])  # the list has the missing name or id
    return command


def _parse_sentence(text: str, names: TypedNames) -> Command:
    request_text, reason = split_reason(text)
    sentence = read_sentence(request_text, names, _CHANGE_VERBS, reason)
    if topic := find_help_topic(sentence):
        return Command(CommandWord.HELP, topic)
    definition = _DEFINITION_QUESTION.fullmatch(text)
    if definition and not find_target(sentence) and not names.thread.target:
        return Command(CommandWord.HELP, rest=definition[1])
    specs = _find_best_commands(sentence, COMMANDS)
    if reason and not any(spec.changes_state for spec in specs):  # only a change has a reason
        sentence = read_sentence(f"{request_text}, {reason}", names, _CHANGE_VERBS)
        specs = _find_best_commands(sentence, (spec for spec in COMMANDS if not spec.changes_state))
    _check_spelling(sentence, specs[0] if specs else _DIAGNOSE)
    if not specs:
        _check_is_diagnosis(sentence)
        specs = [_DIAGNOSE]
    suggestions = _list_suggestions((spec, sentence) for spec in specs)
    if len(suggestions) > 1:
        raise AmbiguousCommand("Did you mean one of these?", (), suggestions)
    spec = next((spec for spec in specs if _list_suggestions([(spec, sentence)])), specs[0])
    return _build_command(spec, sentence)


def _find_best_commands(sentence: Sentence, specs: Iterable[CommandSpec]) -> list[CommandSpec]:
    """The commands with the best score. Among them, those that know more of the words win."""
    ranked_specs = []
    for spec in specs:
        score = max(score_pattern(pattern, sentence, imperative=spec.changes_state) for pattern in spec.keywords)
        if score:
            keywords = list_keywords(spec.keywords) - vocabulary.FILLER
            keyword_count = sum(1 for token in sentence.tokens if token.keywords & keywords)
            ranked_specs.append(((score, keyword_count), spec))
    best_rank = max((rank for rank, _ in ranked_specs), default=None)
    return sorted((spec for rank, spec in ranked_specs if rank == best_rank), key=lambda spec: spec.changes_state)


def _check_spelling(sentence: Sentence, spec: CommandSpec) -> None:
    """Raise AmbiguousCommand for a word close to the name of a host or playbook. A host is never guessed."""
    names = sentence.names
    unmatched_tokens = [token for token in sentence.find(Kind.HOST, Kind.NAME) if not names.find_target(token.value)]
    unknown_tokens = sentence.find(Kind.UNKNOWN)
    if len(unknown_tokens) == 1 and not find_target(sentence):
        unmatched_tokens += unknown_tokens
    for token in unmatched_tokens:
        typed_name = names.find_unknown(token.text)
        _, close_names = names.find_close(typed_name)
        if hosts := [name for name in close_names if name in names.targets]:
            corrected_sentences = (sentence.with_host(token.text.replace(typed_name, host, 1), token) for host in hosts)
            raise unknown_name_error(
                "host", typed_name, hosts, _list_suggestions((spec, other) for other in corrected_sentences)
            )
        if close_names and token.kind is Kind.NAME and spec is _DIAGNOSE:
            corrected_sentences = (sentence.with_keyword(playbook, token) for playbook in close_names)
            raise unknown_name_error(
                "playbook", typed_name, close_names, _list_suggestions((spec, other) for other in corrected_sentences)
            )


def _is_change_verb(token: Token) -> bool:
    return token.kind is Kind.WORD and token.word in _CHANGE_VERBS and token.imperative


def _check_is_diagnosis(sentence: Sentence) -> None:
    """Raise AmbiguousCommand unless a sentence without a command's keywords can be answered with a diagnosis."""
    hosts = [token.value for token in sentence.find(Kind.HOST) if not token.negated]
    suggestions = _list_suggestions([(_DIAGNOSE, sentence)]) if hosts else []
    is_requested = sentence.has(f"{vocabulary.CHECK}|{vocabulary.SYMPTOM}|{vocabulary.HEALTH}")
    if not is_requested and any(token.negated and token.word in _CHANGE_VERBS for token in sentence.tokens):
        raise AmbiguousCommand("No change was requested. Did you mean one of these?", (), [*suggestions, "approve"])
    lead_token = next((token for token in sentence.tokens if token.leads), None)
    if lead_token is not None and _is_change_verb(lead_token) and not is_requested:
        message = f'I cannot "{lead_token.text}" that. To choose from the changes that I can make, use propose.'
        raise AmbiguousCommand(message, ("propose",), [*suggestions, f"propose {','.join(hosts)}".strip()])
    if (
        sentence.names.thread.target
        and not sentence.has("check|look")
        and all(token.is_filler for token in sentence.tokens)
    ):
        raise AmbiguousCommand("That is not a command.", (), ())  # "thanks" must not start a diagnosis
    unknown_tokens = sentence.find(Kind.UNKNOWN)
    if not unknown_tokens or is_requested:
        return
    is_about_host = hosts or sentence.find(Kind.ALL) or any(is_topic(token, sentence) for token in sentence.tokens)
    if is_about_host and (sentence.is_question or unknown_tokens[0] is not lead_token):
        return
    if len(sentence.tokens) == 1 and not sentence.names.thread.target:
        return  # the engine resolves the target, or lists the hosts
    unknown_word = sanitize_text(unknown_tokens[0].text, 60)  # "reboot node-3" must not be answered with a diagnosis
    message = f'"{unknown_word}" is not a command, host or playbook: "help", "hosts" and "playbooks" list them.'
    if not suggestions and not sentence.names.thread.target:
        suggestions = ["help"]
    raise AmbiguousCommand(message, (unknown_word,), suggestions)


def _format_arguments(spec: CommandSpec, sentence: Sentence) -> str:
    return " ".join(word for word in spec.arguments.collect(sentence) if word)


def _list_suggestions(readings: Iterable[tuple[CommandSpec, Sentence]]) -> list[str]:
    """The exact text of each reading that is a valid command."""
    suggestions = []
    for spec, sentence in readings:
        arguments = _format_arguments(spec, sentence)
        with suppress(RequestError):
            command = _parse_arguments(spec, arguments, sentence.names)
            if command.word is CommandWord.RUN:
                suggestions.append(command.to_text("").strip())
            else:
                suggestions.append(f"{spec.name} {arguments}".strip() or "diagnose")
    return list(dict.fromkeys(suggestions))[:MAX_SUGGESTIONS]


def _build_command(spec: CommandSpec, sentence: Sentence) -> Command:
    arguments = _format_arguments(spec, sentence)
    try:
        command = _parse_arguments(spec, arguments, sentence.names)
    except RequestError as error:
        if suggestions := _offer_other_targets(spec, sentence):
            raise AmbiguousCommand(f"{error}.", (), suggestions) from None
        raise
    command_text = f"{spec.name} {arguments}".strip()
    ignored_words = _list_ignored(spec, sentence, f"{command_text} {command.target}")
    if not find_spec(command).changes_state:
        return replace(command, ignored=ignored_words)
    is_certain = not ignored_words and not any(token.corrected for token in sentence.tokens)
    starts_with_name = sentence.tokens[0].word == spec.name
    if (
        command.word is CommandWord.PROPOSE
        and is_certain
        and (starts_with_name or not is_complete_change_request(command))
    ):
        return command  # an incomplete request opens its form
    message = f"Did you mean this? {sanitize_text(command_text, 500)}"
    if ignored_words:
        message += f". Ignored: {sanitize_text(', '.join(ignored_words), 200)}."
    raise AmbiguousCommand(message, (command_text,), [command_text])


def _offer_other_targets(spec: CommandSpec, sentence: Sentence) -> list[str]:
    """The command for some hosts if it names none, or else a diagnosis. A change gets no suggested host."""
    if spec.changes_state:
        return []
    if find_target(sentence) and not any(map(is_url, sentence.values(Kind.ENDPOINT))):
        return _list_suggestions([(_DIAGNOSE, sentence)]) if spec is not _DIAGNOSE else []
    hosts = list(sentence.names.hosts)[:MAX_SUGGESTIONS]
    if not spec.arguments.single_host and sentence.names.find_target("all"):
        hosts.insert(0, "all")
    return _list_suggestions((spec, sentence.with_host(host)) for host in hosts)


def _list_ignored(spec: CommandSpec, sentence: Sentence, command_text: str) -> tuple[str, ...]:
    """The words that the command does not reflect. A change is stricter: it reports even common words."""
    keywords = list_keywords(spec.keywords) | vocabulary.PLACEHOLDERS

    def is_understood(token: Token) -> bool:
        if token.is_filler or token.value.lstrip(":@").replace(",", "") in command_text.replace(",", ""):
            return True
        if spec.changes_state:
            return bool(token.keywords & keywords)
        return token.kind in (Kind.WORD, Kind.ALL) or token.text in command_text

    return tuple(dict.fromkeys(token.text for token in sentence.tokens if not is_understood(token)))
