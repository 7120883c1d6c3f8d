"""Collects a command's arguments from a sentence by their types, and writes them in the command's exact syntax."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace

from bot.adapters.slack.phrasing import vocabulary
from bot.adapters.slack.phrasing.patterns import is_topic, list_endpoints, score_pattern
from bot.adapters.slack.phrasing.sentence import Kind, Sentence, Token
from bot.adapters.slack.typed_names import looks_like_host, quote_word
from bot.core.hosts.url import is_url
from bot.core.path.question import CAPTURE
from bot.core.report.watch import SUGGESTED_WATCH

Collector = Callable[[Sentence], list[str]]
NO_REASON = "no reason given"
DEFAULT_SILENCE_DURATION = "2h"
"""Offered on a button if the request has no duration."""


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


def _list_name_tokens(sentence: Sentence) -> list[Token]:
    """The tokens that may be the name of a service, script or sweep, starting with the most likely."""
    tokens = [token for token in sentence.find(Kind.UNKNOWN, Kind.NAME) if not token.negated]
    return sorted(tokens, key=lambda token: not _follows_verb(token, sentence))


def _follows_verb(token: Token, sentence: Sentence) -> bool:
    return any(other.word == token.previous and (other.leads or other.word == "run") for other in sentence.tokens)


def _find_after(sentence: Sentence, words: Sequence[str], *kinds: Kind) -> str:
    return next((token.value for token in sentence.find(*kinds) if token.previous in words), "")


def _find_only(sentence: Sentence, *kinds: Kind) -> str:
    values = sentence.values(*kinds)
    return values[0] if len(values) == 1 else ""


def _find_reason(sentence: Sentence) -> str:
    return sentence.reason or " ".join(sentence.values(Kind.TICKET))


def _find_stated_reason(sentence: Sentence) -> str:
    """The reason, or else the words from the first unknown one on: "mute web-1 for 2h, kernel upgrade"."""
    first_unknown = next(iter(sentence.find(Kind.UNKNOWN)), None)
    if reason := _find_reason(sentence):
        return reason
    if first_unknown is None:
        return NO_REASON
    reason_tokens = sentence.tokens[sentence.tokens.index(first_unknown) :]
    return " ".join(token.text for token in reason_tokens if token.kind is not Kind.DURATION)


def _find_new_value(sentence: Sentence) -> str:
    numbers = [token for token in sentence.find(Kind.NUMBER) if token.previous not in ("from", "by", "at")]
    after_to = [token for token in numbers if token.previous == "to"]
    if after_to:  # a value can be several numbers: "to 1024 65000"
        following_tokens = sentence.tokens[sentence.tokens.index(after_to[0]) :]
        count = next(
            (index for index, token in enumerate(following_tokens) if token.kind is not Kind.NUMBER),
            len(following_tokens),
        )
        return " ".join(token.value.replace(",", "") for token in following_tokens[:count])
    if len(numbers) == 1:
        return numbers[0].value.replace(",", "")
    return _find_after(sentence, ["to"], Kind.UNKNOWN)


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


def collect_id(sentence: Sentence) -> list[str]:
    return sentence.values(Kind.ID)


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
    times = sentence.find(Kind.DURATION, Kind.TIME)
    if not times:
        times = [token for token in sentence.tokens if token.previous in ("since", "until")]
    for token in times:
        bound = "until" if token.previous in ("until", "before", "to") else "since"
        words += [bound, token.value]
    return [*words, "csv"] if sentence.has("csv|export|download") else words


_FIRST_PERSON_PAIRS = (("by", "me"), ("did", "i"), ("have", "i"))


def collect_halt(sentence: Sentence) -> list[str]:
    if reason := _find_reason(sentence):
        return [reason]
    verb_index = next((index for index, token in enumerate(sentence.tokens) if token.leads), 0)
    reason_tokens = sentence.tokens[verb_index + 1 :]
    if all(token.is_filler or token.kind is Kind.ALL or "change" in token.keywords for token in reason_tokens):
        return [NO_REASON]
    return [token.text for token in reason_tokens]


def collect_silence(sentence: Sentence) -> list[str]:
    target = find_target(sentence) or sentence.names.thread.host
    if not target:
        return []
    findings = [token.value for token in sentence.find(Kind.NAME) if "-" in token.value]
    if not findings:  # the ids of a subject's findings start with its name
        findings = [f"{min(token.keywords, key=len)}*" for token in sentence.tokens if is_topic(token, sentence)]
    duration = _find_only(sentence, Kind.DURATION) or DEFAULT_SILENCE_DURATION
    subject = map(quote_word, sentence.values(Kind.PARAMETER))
    return [target, *findings[:1], *subject, "for", duration, "because", _find_stated_reason(sentence)]


def collect_expected_finding(sentence: Sentence) -> list[str]:
    target = find_target(sentence) or sentence.names.thread.host
    if not target:
        return []
    subject = map(quote_word, sentence.values(Kind.NAME, Kind.PARAMETER))
    return [target, *subject, "because", _find_stated_reason(sentence)]


def collect_sweep(sentence: Sentence) -> list[str]:
    """The name and the action. Without a name, the command lists the sweeps."""
    words_before = {token.previous for token in sentence.tokens if "sweep" in token.keywords}
    sweep_words = {token.word for token in sentence.tokens if "sweep" in token.keywords}
    adjacent_tokens = (
        token for token in sentence.tokens if token.word in words_before or token.previous in sweep_words
    )
    verbs = f"{vocabulary.STOP}|{vocabulary.RESUME}|start|trigger|all".split("|")
    name_tokens = (token for token in adjacent_tokens if token.kind is not Kind.DURATION and not token.is_filler)
    name = next((token.text for token in name_tokens if token.word not in verbs), "")
    if not name:
        return []
    if sentence.has(vocabulary.RESUME):
        return [name, "resume"]
    if sentence.has(vocabulary.STOP):
        duration = _find_only(sentence, Kind.DURATION) or DEFAULT_SILENCE_DURATION
        return [name, "pause", duration, _find_reason(sentence) or NO_REASON]
    return [name, "now"]


def _find_change_target(sentence: Sentence) -> str:
    """The hosts to change. In "remove web-1 from the pool on lb-1", only the host after the preposition is one."""
    for preposition in ("on", "from"):
        host_tokens: list[Token] = []
        is_listing = False
        for token in sentence.tokens:
            if token.kind in (Kind.HOST, Kind.ALL):
                is_listing = is_listing or token.previous == preposition
                if is_listing or token.negated:
                    host_tokens.append(token)
            elif token.word != "and":
                is_listing = False
        if target := find_target(replace(sentence, tokens=tuple(host_tokens))):
            return target
    return find_target(sentence)


def _format_change_arguments(sentence: Sentence, values: Mapping[str, str], action: str = "") -> list[str]:
    """The arguments of a change request. Values that were not found are left for the form."""
    assignments = [f"{name}={value}" for name, value in values.items() if value] + sentence.values(Kind.PARAMETER)
    words = [_find_change_target(sentence), action, *map(quote_word, assignments)]
    if reason := _find_reason(sentence):
        words += ["because", reason]
    return words


def collect_setting(sentence: Sentence) -> list[str]:
    keys = sentence.values(Kind.KEY, Kind.ASSIGNMENT)
    if not keys and sentence.has("conntrack"):
        keys = [vocabulary.SYSCTL_NAMES["conntrack-max"]]
    if not keys:
        return _format_change_arguments(sentence, {})
    key, _, value = keys[0].partition("=")
    value = value or _find_new_value(sentence)
    if not value and sentence.has("enable|turn-on"):
        value = "1"
    if not value and sentence.has("disable|turn-off"):
        value = "0"
    return _format_change_arguments(sentence, {key: value} if value else {"key": key})


def collect_timeouts(sentence: Sentence) -> list[str]:
    timeout_names = [word for word in ("tcpfin", "udp", "tcp") if sentence.has(word)]
    if sentence.has("fin|fin-wait|fin_wait"):
        timeout_names = ["tcpfin"]
    value = _find_new_value(sentence) or _find_only(sentence, Kind.DURATION).removesuffix("s")
    if len(timeout_names) == 1 and value.isdigit():
        return _format_change_arguments(sentence, {timeout_names[0]: value})
    return _format_change_arguments(sentence, {})


def collect_real_server(sentence: Sentence) -> list[str]:
    addresses = sentence.find(Kind.ENDPOINT, Kind.ADDRESS)
    services = [
        address for address in addresses if address.previous in ("from", "service", "vip", "virtual-service", "behind")
    ]
    servers = [address for address in addresses if address not in services]
    if not services and len(servers) > 1 and servers[0].previous not in vocabulary.REAL_SERVER.split("|"):
        services = [servers.pop(0)]  # the order of the exact syntax
    service = services[0].value if services else ""
    real_server = servers[0].value if servers else ""
    return _format_change_arguments(sentence, {"service": service, "real_server": real_server})


def _find_unit(sentence: Sentence) -> str:
    """The word after the verb, or else the only word that can be a name."""
    daemons = [token for token in sentence.tokens if token.word in vocabulary.DAEMONS]
    candidates = _list_name_tokens(sentence) + daemons
    likely_tokens = [token for token in candidates if _follows_verb(token, sentence)] or candidates
    return likely_tokens[0].text if len(likely_tokens) == 1 else ""


def collect_unit(sentence: Sentence) -> list[str]:
    return _format_change_arguments(sentence, {"unit": _find_unit(sentence)})


def collect_script(sentence: Sentence) -> list[str]:
    names = _list_name_tokens(sentence)
    return _format_change_arguments(sentence, {"script": names[0].text if names else ""})


def collect_action(sentence: Sentence) -> list[str]:
    scores = {
        action: max(score_pattern(pattern, sentence, imperative=True) for pattern in patterns)
        for action, patterns in vocabulary.ACTION_KEYWORDS.items()
    }
    action = max(scores, key=lambda name: scores[name])
    if not scores[action]:
        return _format_change_arguments(sentence, {})
    return _format_change_arguments(sentence, _find_action_values(action, sentence), action)


def _find_action_values(action: str, sentence: Sentence) -> Mapping[str, str]:
    device = _find_only(sentence, Kind.INTERFACE)
    if action.startswith("route."):
        networks = [value for value in sentence.values(Kind.ADDRESS) if "/" in value]
        if sentence.has("default-route|default"):
            networks.append("0.0.0.0/0")
        network = networks[0] if networks else ""
        if action == "route.delete":
            return {"to": network}
        gateways = [value for value in sentence.values(Kind.ADDRESS) if "/" not in value]
        via = _find_after(sentence, ["via", "gateway", "through"], Kind.ADDRESS)
        if not via and networks and len(gateways) == 1:
            via = gateways[0]
        return {"to": network, "via": via, "dev": device}
    if action == "link.set" and sentence.has("mtu"):
        return {"dev": device, "attribute": "mtu", "value": _find_new_value(sentence)}
    values_by_action = {
        "link.set": {"dev": device},
        "service.reload": {"unit": _find_unit(sentence)},
        "container.restart": {"container": _find_unit(sentence) if sentence.has("container") else ""},
        "process.terminate": {"pid": _find_only(sentence, Kind.NUMBER)},
        "sockets.kill": {"port": _find_after(sentence, ["port"], Kind.NUMBER)},
        "module.load": {"module": _find_unit(sentence)},
    }
    return values_by_action[action]
