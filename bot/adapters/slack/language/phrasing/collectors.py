"""Collects the arguments of a command that only reads from a sentence, and writes them in its exact syntax."""

from collections.abc import Sequence

from bot.adapters.slack.language.phrasing import vocabulary
from bot.adapters.slack.language.phrasing.patterns import is_topic, list_endpoints
from bot.adapters.slack.language.phrasing.sentence import Kind, Sentence, Token
from bot.adapters.slack.language.typed_names import looks_like_host, quote_word
from bot.core.hosts.url import is_url
from bot.core.path.question import CAPTURE
from bot.core.report.watch import SUGGESTED_WATCH


def find_target(sentence: Sentence) -> str:
    """The hosts that a sentence names, as one selector, or ""."""
    host_tokens = [token for token in sentence.find(Kind.HOST) if not token.negated]
    if any(looks_like_host(token.value) for token in host_tokens):
        # In "the web server on node-3", the group `web` only describes the host.
        host_tokens = [token for token in host_tokens if not token.value.isalpha() or _is_in_host_list(token, sentence)]
    hosts = [token.value for token in host_tokens]
    if not hosts:
        endpoint_hosts = (
            sentence.names.find_name(token.text.partition(":")[0]) for token in sentence.find(Kind.ENDPOINT)
        )
        hosts = [host for host in endpoint_hosts if host] or sentence.values(Kind.ALL)
    excluded_hosts = [f"!{token.value}" for token in sentence.find(Kind.HOST) if token.negated]
    return ",".join(dict.fromkeys([*hosts, *excluded_hosts])) if hosts else ""


def _is_in_host_list(token: Token, sentence: Sentence) -> bool:
    index = sentence.tokens.index(token)
    neighbors = sentence.tokens[max(index - 1, 0) : index] + sentence.tokens[index + 1 : index + 2]
    return token.previous == "on" or any(neighbor.kind is Kind.HOST or neighbor.word == "and" for neighbor in neighbors)


def _find_after(sentence: Sentence, words: Sequence[str], *kinds: Kind) -> str:
    return next((token.value for token in sentence.find(*kinds) if token.previous in words), "")


def _find_only(sentence: Sentence, *kinds: Kind) -> str:
    values = sentence.values(*kinds)
    return values[0] if len(values) == 1 else ""


def collect_nothing(_sentence: Sentence) -> list[str]:
    return []


def collect_target(sentence: Sentence) -> list[str]:
    return [find_target(sentence)]


def collect_filter(sentence: Sentence) -> list[str]:
    """The target of a list that covers all hosts by default."""
    target = find_target(sentence)
    return [] if target == "all" else [target]


def collect_change_filter(sentence: Sentence) -> list[str]:
    return sentence.values(Kind.ID)[:1] or collect_filter(sentence)


def collect_period(sentence: Sentence) -> list[str]:
    return [find_target(sentence), *sentence.values(Kind.DURATION, Kind.TIME)[:1]]


def collect_key(sentence: Sentence) -> list[str]:
    keys = sentence.values(Kind.KEY, Kind.ASSIGNMENT) or sentence.values(Kind.NAME)
    return [find_target(sentence), *(key.partition("=")[0] for key in keys[:1])]


def collect_finding(sentence: Sentence) -> list[str]:
    """The target, and the word that names a finding if there is exactly one candidate."""
    terms = sentence.find(Kind.UNKNOWN, Kind.NAME, Kind.KEY)
    terms += [token for token in sentence.tokens if is_topic(token, sentence)]
    return [find_target(sentence), terms[0].text if len(terms) == 1 else ""]


def collect_address(sentence: Sentence) -> list[str]:
    return [find_target(sentence), *sentence.values(Kind.ENDPOINT, Kind.ADDRESS)[:1]]


def collect_help(sentence: Sentence) -> list[str]:
    return ["all"] if sentence.find(Kind.ALL) or sentence.has("command|more") else []


def collect_diagnosis(sentence: Sentence) -> list[str]:
    target = find_target(sentence)
    if not target and len(sentence.tokens) == 1:
        target = "".join(sentence.values(Kind.UNKNOWN))
    if not target and not sentence.names.thread.target:
        target = _find_only(sentence, Kind.NAME, Kind.ADDRESS)  # the engine resolves it, or lists the hosts
    if not target and sentence.has("any|which") and not sentence.names.thread.target:
        target = "all"  # "any DNS problems?"
    words = [target, *_find_playbooks(sentence), *map(quote_word, sentence.values(Kind.PARAMETER))]
    duration = _find_after(sentence, ["for"], Kind.DURATION)
    if duration and not sentence.has(f"{vocabulary.SYMPTOM}|been"):  # "slow for 2h" does not ask for a watch
        words += ["for", duration]
    return words


def collect_watch(sentence: Sentence) -> list[str]:
    duration = _find_only(sentence, Kind.DURATION) or SUGGESTED_WATCH
    return [find_target(sentence), *_find_playbooks(sentence), "for", duration]


def _find_playbooks(sentence: Sentence) -> list[str]:
    """The playbooks for the subjects that a sentence names. Empty for a full diagnosis."""
    if sentence.has("besides|except|excluding|skip") and not any(token.negated for token in sentence.find(Kind.HOST)):
        return []
    playbook_names: list[str] = []
    for token in sentence.tokens:
        if not token.negated:
            for word in token.keywords:
                # "traffic is slow" describes a symptom, and does not ask for the playbook `traffic`.
                if word in vocabulary.PLAYBOOKS_BY_TOPIC:
                    playbook_names += vocabulary.PLAYBOOKS_BY_TOPIC[word]
                elif "-" in word or not sentence.has(vocabulary.SYMPTOM):
                    playbook_names.append(word)
    return list(dict.fromkeys(filter(None, map(sentence.names.find_playbook, playbook_names))))


def collect_path(sentence: Sentence) -> list[str]:
    endpoints = list_endpoints(sentence)
    hosts = [token for token in endpoints if token.kind is Kind.HOST or ("/" in token.text and not is_url(token.value))]
    sources = [token for token in hosts if token.previous == "from"]
    if not sources and len(endpoints) > 1:
        sources = [token for token in hosts if token.previous not in ("to", "reach")]
    destinations = [token for token in endpoints if not sources or token is not sources[0]]
    if not destinations:
        return [token.value for token in sources]
    destination = max(destinations, key=lambda token: (token.kind is Kind.ENDPOINT, token.previous in ("to", "reach")))
    endpoint = destination.value
    if destination.kind is not Kind.ENDPOINT and (port := _find_port(sentence)):
        endpoint = f"[{endpoint}]:{port}" if ":" in endpoint else f"{endpoint}:{port}"
    if sentence.has("udp") and endpoint.rpartition(":")[2].isdigit():
        endpoint += "/udp"
    words = [sources[0].value, endpoint] if sources else [endpoint]
    if sentence.has("capture|tcpdump"):
        words.append(CAPTURE)
    return words


def _find_port(sentence: Sentence) -> str:
    if port := _find_after(sentence, ["port"], Kind.NUMBER) or _find_only(sentence, Kind.NUMBER):
        return port.removeprefix(":")
    ports = (vocabulary.WELL_KNOWN_PORTS.get(token.word) for token in sentence.tokens)
    return next((str(port) for port in ports if port), "")


def collect_audit_filters(sentence: Sentence) -> list[str]:
    words = collect_filter(sentence)
    person = _find_only(sentence, Kind.PERSON) or _find_after(sentence, ["by", "did", "has", "for"], Kind.UNKNOWN)
    if not person and any(
        token.word == "my" or (token.previous, token.word) in _FIRST_PERSON_PAIRS for token in sentence.tokens
    ):
        person = "me"
    if person:
        words += ["by", person]
    words += sentence.values(Kind.TICKET)[:1]
    times = sentence.find(Kind.DURATION, Kind.TIME)
    if not times:
        times = [token for token in sentence.tokens if token.previous in ("since", "until")]
    for token in times:
        bound = "until" if token.previous in ("until", "before", "to") else "since"
        is_whole_day = token.value in ("today", "yesterday") and bound == "since" and token.previous != "since"
        words += [token.value] if is_whole_day else [bound, token.value]
    return [*words, "csv"] if sentence.has("csv|export|download") else words


_FIRST_PERSON_PAIRS = (("by", "me"), ("did", "i"), ("have", "i"))
