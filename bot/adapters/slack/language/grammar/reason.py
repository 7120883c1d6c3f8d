"""Judges the free text of a request: whether it objects to the request, continues it, or is only its reason.

netdiag cannot tell what free text means, so any text is a reason unless its grammar shows otherwise. That cannot be
complete. A reason that may hide a part of the request therefore needs a confirmation, and every card quotes it.
"""

import re

from bot.adapters.slack.language.grammar.slots import DURATION, TICKET, find_typed_target, is_endpoint
from bot.adapters.slack.language.phrasing import vocabulary
from bot.adapters.slack.language.typed_changes import find_sysctl_key
from bot.adapters.slack.language.typed_names import TypedNames, UnexpectedWord, UsageError, clean_word, looks_like_host
from bot.adapters.slack.language.typed_text import STRIKETHROUGH, is_literal_reason, unquote_reason
from bot.core.hosts.selector import ALL_HOSTS
from bot.core.text import sanitize_text

_FLAGS = re.IGNORECASE | re.VERBOSE
_QUOTATION_OR_LINK = re.compile(r'"[^"]*"|`[^`]*`|\(?https?://\S*[\w/]\)?')
_CLAUSE_BREAK = re.compile(r"(?<!\d),|,(?!\d)|[;…—\N{EN DASH}?\n]|[.!]\s|\s-+\s|\s[(\[]|[)\]]\s")
_TIME = r"\d\d?(?::\d\d)?[ap]m|\d\d?:\d\d|\d{4}-\d\d-\d\d"
_DAY = r"tomorrow|tonight|weekend|(?:mon|tues|wednes|thurs|fri|satur|sun)day"
_AMOUNT_AND_UNIT = re.compile(rf"(?<![\w-])(\d+) ({vocabulary.TIME_UNIT})\b", re.IGNORECASE)
_HTTP_ERRORS = re.compile(r"[45]\d\ds")
_AUXILIARY = r"(?:is|are|was|were|do|does|did|has|have|had|will|would|should|could|can|wo)(?:n'?t)?"

_QUESTION = re.compile(
    rf"""(?:(?:and|but|or|so)\ )?(?:
        (?!(?:can|could|would|will)\ you\b|do\ (?:it|that|this)\b|(?:had|has|have)\ (?:it|that|this)\b)
        {_AUXILIARY}\ (?:i|we|you|it|that|this|there|anyone)\b
      | (?:what|how|why|who)(?:'s|\ (?:{_AUXILIARY}|if|happens)\b)
    )""",
    _FLAGS,
)
_RETRACTION = re.compile(
    r"""(?:(?:actually|but|oh|please|wait|just)\ )*
    (?:no|nope|nah|not|never|do\ not|don'?t|wait|hold\ (?:on|off)|kidding|jk|nvm|never\ ?mind|scratch|cancel|ignore
      |(?:as\ )?(?:a\ )?dry[ -]run)
    (?:\ (?:yet|now|just|do|run|it|that|this|really|need|needed|wait|though|today|anymore|please|don'?t
      |only|first))*""",
    _FLAGS,
)
_EXCEPTION = re.compile(
    r"(?:(?:and|but) )?(?:except|excluding|unless|apart from|other than|only if)\b|but (?:only|ask|wait)\b",
    re.IGNORECASE,
)
_NAMESPACE = re.compile(
    r"(?:only |just )?(?:in|inside) (?:\S+ ){0,2}(?:pod|container|namespace|netns)\b", re.IGNORECASE
)
_SUBSET = re.compile(
    r"(?:but )?(?:only (?!\d)|(?:just|not) (?:on|the) |skip |leave )|.* (?:only|excluded|alone)$|nothing else$",
    re.IGNORECASE,
)
_EXCLUDED_NAME = re.compile(
    rf"""\b(?:{"|".join(sorted(vocabulary.EXCLUSIONS))}|minus|leave|sparing|skipping|touch|other\ than|apart\ from)
    (?=(?:\ (?:on|for))?\ (\S+))""",
    _FLAGS,
)

_CONDITION = re.compile(
    rf"""(?:
        if | unless | when | whenever | once | until | till | pending | provided | as\ soon | (?:just\ )?in\ case
      | but | instead | or(?!\ (?:we|it|they|else)\b) | not | never | maybe
      | after | during | starting | temporarily | later | earlier | yesterday | ago | next\ \w+
      | last\ (?:night|week|month|time|{_DAY}) | this\ (?:morning|afternoon|evening)
      | (?:\d+|an?|a\ few)\ ?{vocabulary.TIME_UNIT}\ ago
      | (?:on\ |this\ )?(?:{_DAY}) | (?:at|in)\ (?:{_TIME}|noon|midnight|(?:\d+|an?)\ ?{vocabulary.TIME_UNIT})
    )(?![\w'-])""",
    _FLAGS,
)
_PREDICATE = re.compile(
    rf"""(?:{_AUXILIARY}|works|helps|seems|means|looks|broke|made|took)\b
      | (?:\w{{3,}}ed|done|complete)(?=\W*$|\ (?:it|the|by|with|at|on|again|already|nothing|fine|ok)\b)""",
    _FLAGS,
)
_ADDITIONS = frozenset({"&", "also", "and", "plus", "then"})
_CONNECTORS = _ADDITIONS | {"at", "by", "for", "from", "in", "of", "on", "to"}
_LIMITING_WORD = re.compile(
    rf"""(?<![\w-])(?:
        only | except | excluding | unless | if | pending | until | temporarily
      | revert | dry[ -]run | {_DAY} | one[ -]by[ -]one | at[ -]a[ -]time
    )(?![\w'-])""",
    _FLAGS,
)
_DOUBTFUL_WORD = re.compile(
    r"""(?<![\w-])(?:
        but | when | once | after | later | instead | maybe | skip | leave | wait | kidding | jk | nvm | never\ ?mind
      | not\ (?:yet|now|to|the|on|for) | (?:do\ not|don'?t)\ (?:do|run|touch|apply)
    )(?![\w'-])""",
    _FLAGS,
)
"""These are also common in a reason, so they do not delay the kill switch."""


def check_reason(reason: str, names: TypedNames, target: str = "") -> None:
    """Raise UsageError for a question, negation or exception. Nothing is offered: it would lack that part."""
    if reason and not unquote_reason(reason).strip():
        raise UsageError("the reason is empty")
    if objection := find_objection(reason, names, target):
        raise explain_objection(objection)


def explain_objection(text: str) -> UnexpectedWord:
    return UnexpectedWord(
        f'"{sanitize_text(text, 60)}" seems to question, cancel or limit the request. '
        'If it is the reason, put it in quotation marks after "because"'
    )


def find_objection(text: str, names: TypedNames, target: str = "") -> str:
    """The unquoted clause that questions or retracts a request for `target`, or makes an exception; otherwise ""."""
    unquoted_text = _QUOTATION_OR_LINK.sub("''", text)
    clauses = [" ".join(clause.strip(" .!()[]").split()) for clause in _CLAUSE_BREAK.split(unquoted_text)]
    clauses = [clause for clause in clauses if clause]
    if unquoted_text.rstrip(" !").endswith("?"):
        return f"{''.join(clauses[-1:])}?"
    for clause in clauses:
        if _QUESTION.match(clause) or _RETRACTION.fullmatch(clause) or _is_exception(clause, names, target):
            return clause
    return ""


def _is_exception(clause: str, names: TypedNames, target: str) -> bool:
    """Naming a host that the request does not include is no exception: "it hangs here, but not on web-2"."""
    excluded_names = {find_typed_target(name, names) for name in _EXCLUDED_NAME.findall(clause)} - {"", ALL_HOSTS}
    if _EXCEPTION.match(clause) or _NAMESPACE.match(clause):
        return True
    terms = target.split(",")
    if all(term in names.hosts for term in terms):
        return not excluded_names.isdisjoint(terms)
    return bool(excluded_names or _SUBSET.match(clause))


def is_condition(clause: str) -> bool:
    """Whether a clause starts like a condition, an alternative or another time."""
    return bool(_CONDITION.match(clause))


def is_conditional_clause(clause: str) -> bool:
    """Like `is_condition`, for a clause of its own, where "after the deploy we saw drops" is a reason."""
    is_only_condition = _CONDITION.fullmatch(clause.strip(" ,;.!()"))
    return bool(
        is_only_condition
        or re.match(r"(?:but|if|or(?! we| else)|unless|once(?! again)|as soon)\b", clause, re.IGNORECASE)
    )


def is_predicate(clause: str) -> bool:
    """Whether a clause starts with its verb, which makes the words before it its subject: "restart nginx failed"."""
    return bool(_PREDICATE.match(clause))


def continues_request(text: str, names: TypedNames) -> bool:
    """Whether the words that directly follow a command belong to it: "or web-2", "by 1024", "tomorrow"."""
    words = [clean_word(word) for word in text.split()]
    arguments = [word for word in words[:3] if word.lower() not in _CONNECTORS]
    if not arguments or is_condition(text) or is_predicate(text):
        return True
    if words[0].lower() in _ADDITIONS:
        return any(is_argument(word, names) for word in words)
    word = arguments[0]
    if word == words[0] and len(words) > 1:  # a sentence can start with a number, or with a word such as "all"
        is_name = word in names.hosts or "=" in word or is_endpoint(word)
        return bool(is_name) and not is_predicate(" ".join(words[1:]))
    is_period = words[0].lower() == "for" and bool(re.match(rf"for \d+ ?{vocabulary.TIME_UNIT}\b", text, re.IGNORECASE))
    return is_argument(word, names) and not is_period


def is_argument(word: str, names: TypedNames) -> bool:
    """Whether a word is a target or a value that some command takes."""
    is_value = re.match(r"-|\d(?!xx|\ds)|.+=", word) or is_endpoint(word) or find_sysctl_key(word)
    return bool(is_value or find_typed_target(word, names))


def is_number(word: str) -> bool:
    """Whether a word is a bare number, a size or a duration, in digits or in words."""
    text = clean_word(word).lower()
    has_digits = re.fullmatch(r"[\d.,]+(?:[kmg]i?b?|x|%)?", text) or DURATION.fullmatch(text)
    return bool(has_digits and not _HTTP_ERRORS.fullmatch(text)) or vocabulary.NUMERALS.issuperset(text.split("-"))


def may_name_hosts(text: str) -> bool:
    """Whether text may say where a request applies, although it names no host of the inventory."""
    words = [clean_word(word) for word in text.split()]
    has_place = not {"on", "in", "at", "across"}.isdisjoint(map(str.lower, words))
    return has_place or any(looks_like_host(word) and not TICKET.fullmatch(word) for word in words[:2])


def is_plain_reason(reason: str, names: TypedNames, target: str = "") -> bool:
    """Whether a reason has nothing that could be meant as a part of the request, so that it needs no confirmation."""
    if has_limiting_word(reason):
        return False
    if is_literal_reason(reason):
        return True
    text = _QUOTATION_OR_LINK.sub("''", reason)
    if _CLAUSE_BREAK.search(text) or _DOUBTFUL_WORD.search(text) or STRIKETHROUGH.search(text):
        return False
    return not any(is_option_or_time(word) or _is_other_target(word, names, target) for word in list_words(reason))


def has_limiting_word(reason: str) -> bool:
    """Whether it has an unquoted word that often limits or schedules a request."""
    return bool(_LIMITING_WORD.search(_QUOTATION_OR_LINK.sub("", reason)))


def list_words(text: str) -> list[str]:
    """The words outside of quotations and links. A number and its unit are one word."""
    return _AMOUNT_AND_UNIT.sub(r"\1\2", _QUOTATION_OR_LINK.sub("", text)).split()


def is_option_or_time(typed: str) -> bool:
    """Whether a word is an option, a parameter, a duration or a time."""
    word = clean_word(typed)
    is_duration = DURATION.fullmatch(word) and not _HTTP_ERRORS.fullmatch(word)
    return bool(re.match(r"--?\w|[\w.]+=", typed) or is_duration or re.fullmatch(_TIME, word, re.IGNORECASE))


def _is_other_target(word: str, names: TypedNames, target: str) -> bool:
    """Groups have everyday names such as "web", and cannot narrow a request for a single host."""
    name = find_typed_target(word.removesuffix("'s"), names)
    return name not in ("", target, ALL_HOSTS) and (name in names.hosts or target not in names.hosts)
