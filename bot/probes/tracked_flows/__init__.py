"""Finds UDP conntrack entries in the host's namespace whose NAT target no longer matches the rules.

The kernel applies NAT rules only to the first datagram of a flow, so a client that keeps its socket never sees a new
rule.
"""

import re
from collections.abc import Mapping, Sequence
from ipaddress import ip_address

from bot.core.visit.probe import Cost, Facts, JoinedFacts, NotApplicable, ParseError, Probe, Reading, Sampling
from bot.core.visit.units import Seconds
from bot.probes._text import parse_number
from bot.probes.tracked_flows.rules import Ruleset
from bot.probes.tracked_flows.script import GATHER, MAX_GROUPS, MAX_RULES, SCRIPT


class TranslatedFlows(Facts):
    """The active UDP flows from all clients to one service that conntrack sends to one backend."""

    service: str
    """Address and port that the clients send to, for example "10.96.0.10:53" or "[fd00::a]:53"."""
    address: str
    """The address of `service`."""
    port: int
    """The port of `service`."""
    backend: str
    """Address and port after NAT; the same as `service` if the flows are not translated."""
    backend_address: str
    """The address of `backend`."""
    flows: int
    """Number of flows. Each is one client address and port."""
    unanswered: int
    """Number of flows that have never had a reply."""
    idle: Seconds[int]
    """Seconds since the last datagram of any of them."""
    client: str
    """Address and port of the most recent client."""
    stale: bool
    """Whether a new flow would go elsewhere, because the backend is in no rule or the flows predate the NAT rule."""
    served: bool
    """Whether a NAT rule currently matches the service."""
    leads_to: list[str]
    """Current NAT targets of the service; empty if they are spread over several rules, as with kube-proxy."""


class TrackedFlowsFacts(Facts):
    """UDP conntrack entries that may be stale."""

    size: int
    """Total number of conntrack entries in the host's table."""
    command: bool
    """Whether the `conntrack` command, which can delete entries, is installed."""
    translated: list[TranslatedFlows]
    """Active UDP flows without a reply. Includes all translated ones if a namespace is sending but not receiving."""


_FLOW = re.compile(r"flow (\S{2,45}) (\d{1,5}) (\S{2,45}) (\d{1,5}) (\d{1,9}) (\d{1,9}) (\d{1,9}) (\S{2,45}) (\d{1,5})")
_MARKERS = ("cut", "command", "all rules", "rules cut")
_RULE_PREFIXES = {4: "rule ", 6: "rule6 "}
_MAX_RULE_LENGTH = 600


def parse(readings: Sequence[Reading], _other_facts: JoinedFacts) -> TrackedFlowsFacts:
    """Compare the flows with the rules.

    Raises ParseError, or NotApplicable if the table is unreadable, or was only partly read and shows nothing stale.
    """
    size_line, *lines = readings[-1].text.splitlines() or [""]
    if not size_line.startswith("size "):
        raise ParseError(f"expected the number of conntrack entries, got {size_line[:60]!r}")
    entry_count = parse_number(size_line.removeprefix("size "))
    if "unlisted" in lines:
        raise NotApplicable("conntrack entries cannot be listed through /proc or the conntrack command")
    prefixes = ("flow ", *_RULE_PREFIXES.values())
    unexpected_line = next((line for line in lines if not line.startswith(prefixes) and line not in _MARKERS), None)
    if unexpected_line:
        raise ParseError(f"expected a flow or a rule, got {unexpected_line[:60]!r}")
    rulesets = {}
    if "rules cut" not in lines:
        for version, prefix in _RULE_PREFIXES.items():
            rules = dict.fromkeys(
                line.removeprefix(prefix)[:_MAX_RULE_LENGTH] for line in lines if line.startswith(prefix)
            )
            rulesets[version] = Ruleset.of(list(rules)[:MAX_RULES])
    flow_lines = [line for line in lines if line.startswith("flow ")][:MAX_GROUPS]
    groups = [_build_flows(line, rulesets, has_all_rules="all rules" in lines) for line in flow_lines]
    if "cut" in lines and not any(group.stale for group in groups):
        raise NotApplicable(f"only a part of the {entry_count} conntrack entries was read")
    return TrackedFlowsFacts(size=entry_count, command="command" in lines, translated=groups)


def _build_flows(line: str, rulesets: Mapping[int, Ruleset], *, has_all_rules: bool) -> TranslatedFlows:
    row = _FLOW.fullmatch(line)
    try:
        addresses = [ip_address(row[item]) for item in (1, 3, 8)] if row else []
    except ValueError:
        addresses = []
    if row is None or len({item.version for item in addresses}) != 1:
        raise ParseError(f"expected a translated flow, got {line[:80]!r}")
    service, backend, client = addresses
    _, service_port, _, backend_port, flow_count, unanswered_count, idle_seconds, _, client_port = row.groups()
    ruleset = rulesets.get(service.version)
    matching_rules = ruleset.find(service, int(service_port)) if ruleset else []
    if ruleset is None:
        stale = False
    elif (service, service_port) == (backend, backend_port):
        stale = ruleset.translates(client, service, int(service_port))
    else:
        stale = bool(matching_rules or has_all_rules) and not ruleset.mentions(backend, int(backend_port))
    targets = dict.fromkeys(
        _format_endpoint(to, port or service_port) for rule in matching_rules for to, port in rule.targets
    )
    return TranslatedFlows(
        service=_format_endpoint(service, service_port),
        address=str(service),
        port=int(service_port),
        backend=_format_endpoint(backend, backend_port),
        backend_address=str(backend),
        flows=int(flow_count),
        unanswered=int(unanswered_count),
        idle=int(idle_seconds),
        client=_format_endpoint(client, client_port),
        stale=stale,
        served=bool(matching_rules),
        leads_to=list(targets),
    )


def _format_endpoint(address: object, port: str) -> str:
    return f"[{address}]:{port}" if ":" in str(address) else f"{address}:{port}"


PROBE = Probe(
    name="tracked_flows",
    question="Are any UDP conntrack entries still using an old NAT target?",
    script=SCRIPT,
    parse=parse,
    facts=TrackedFlowsFacts,
    sampling=Sampling.LAST,
    root=True,
    cost=Cost.MODERATE,
    timeout=10.0,
    max_bytes=1_048_576,
    gather=GATHER,
)
