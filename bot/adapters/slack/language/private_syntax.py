"""Reads a request for `tail` or `show HOST config`: its exact syntax, or a sentence."""

from bot.adapters.slack.language.command import Command, CommandWord
from bot.adapters.slack.language.phrasing.collectors import find_target
from bot.adapters.slack.language.phrasing.sentence import Kind, Sentence, Token
from bot.adapters.slack.language.phrasing.vocabulary import DAEMONS
from bot.adapters.slack.language.typed_names import (
    AmbiguousCommand,
    TypedNames,
    UsageError,
    clean_word,
    looks_like_host,
)
from bot.adapters.slack.language.typed_text import split_words
from bot.core.report.counts import MATCH_PARAM
from bot.core.report.show_request import ShowRequest, join_filter
from bot.core.server_config.servers import NETWORK, find_server
from bot.core.show.private import PrivateKind, PrivateRequest

_NOT_A_READ = "!change|changed|diff|history|test|reload|wrong|ok|why"
CONFIG_PATTERNS = (
    f"show|see|view|print|display config|configuration <unknown>|<name>|{NETWORK} <host> {_NOT_A_READ}",
    f"show|see|view|print|display config|configuration file {_NOT_A_READ}",
)


def parse(word: CommandWord, text: str, names: TypedNames) -> Command:
    """Parse `HOST SERVICE [FILTER]`. In a thread, the host is optional."""
    words = [clean_word(typed) for typed in names.join_numbers(split_words(text))]
    target = names.find_target(words[0]) if words else ""
    if target or (len(words) > 1 and looks_like_host(words[0]) and not names.thread.host):
        target, words = target or words[0], words[1:]  # an unknown host is left to the engine, which lists the hosts
    return build_command(word, target or names.thread.host, words, names)


def build_command(word: CommandWord, target: str, words: list[str], names: TypedNames) -> Command:
    """`words` are the service and the filter. Raises RequestError."""
    if target and not words and word is CommandWord.CONFIG:
        commands = [ShowRequest(target, word.value, NETWORK).to_text(), ShowRequest(target, "services").to_text()]
        raise AmbiguousCommand("Add the name of a service, or show the network's configuration.", (), commands)
    if not target or not words:
        raise UsageError(f'"{word}" needs a host and a service')
    if names.is_filler(words[0]) or words[0] in ("log", "logs", "file") or _is_sentence(words[1:], names):
        raise UsageError("expected a host and then a service")
    request = PrivateRequest(PrivateKind(word.value), target, words[0], join_filter(words[1:]))
    return Command(word, target, params={MATCH_PARAM: request.match} if request.match else {}, rest=request.service)


def _is_sentence(words: list[str], names: TypedNames) -> bool:
    """Whether the words after the service are "please" or "on web-2", and not text such as "too many clients"."""
    if not words or not names.is_filler(words[0]):
        return False
    return all(map(names.is_filler, words)) or any(map(names.find_target, words)) or words[0] in ("on", "for", "from")


def collect(sentence: Sentence) -> list[str]:
    services = [token.text for token in sentence.tokens if _may_be_service(token)]
    return [find_target(sentence), *sorted(services, key=lambda name: find_server(name) is None)[:1]]


def _may_be_service(token: Token) -> bool:
    if token.word == "file":
        return False
    return token.kind in (Kind.UNKNOWN, Kind.NAME) or token.word in DAEMONS or find_server(token.word) is not None
