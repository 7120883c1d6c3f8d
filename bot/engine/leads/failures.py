"""Describes the failures that a result leaves unexplained, so that only leads that could affect them are shown."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from bot.core.errors import RequestError
from bot.core.path.answer import PathHop, PathReport, PathStatus, Side
from bot.core.path.finding_ids import PathFindingId
from bot.core.path.observed import DNS_PORT, namespace_of_finding
from bot.core.path.question import Protocol, parse_question
from bot.core.path.ranking import get_traits
from bot.core.report.leads import Area, Lead, LeadKind, Relevance
from bot.core.report.report import Finding, Role
from bot.core.report.traits import Layer
from bot.engine.leads.causes import find_explanation, is_partial

_NO_CONNECTION = frozenset({Area.FIREWALL, Area.ROUTING, Area.HANDSHAKE})
_NO_DATAGRAM = frozenset({Area.FIREWALL, Area.ROUTING, Area.UDP, Area.SERVER})
_BAD_TRANSFER = frozenset({Area.FIREWALL, Area.ROUTING, Area.TRANSFER})
_SERVER = frozenset({Area.SERVER})
_DNS = frozenset({Area.DNS})
_AREAS_BY_KIND = {
    "dns": _NO_DATAGRAM | _DNS,
    "half-open": _NO_CONNECTION,
    "refused": _SERVER | {Area.FIREWALL},
    "rejected": frozenset({Area.FIREWALL, Area.ROUTING}),
    "reset": _SERVER | {Area.FIREWALL},
    "stalled": _BAD_TRANSFER,
    "unanswered": _NO_CONNECTION,
    "unroutable": frozenset({Area.ROUTING}),
}
"""By the kind of a failing flow."""
_AREAS_BY_PLAYBOOK = {
    "certificates": _SERVER,
    "containers": _SERVER | {Area.FIREWALL},
    "dns": _DNS,
    "http": _SERVER,
    "traffic": _SERVER,
}
_AREAS_BY_SIDE = {Side.DNS: _DNS, Side.APPLICATION: _SERVER, Side.NETWORK: _NO_CONNECTION | _BAD_TRANSFER}


@dataclass(frozen=True, slots=True)
class Failure:
    """What is failing in one network namespace of a host."""

    areas: frozenset[Area]
    namespace: str = "host"
    words: frozenset[str] = frozenset()
    """The words of its description, which has the names of the programs that are involved."""
    port: int | None = None
    """The TCP port of its server, if that is in this namespace."""
    is_closed: bool = False
    """Whether nothing is listening on that port."""


def describe_finding(finding: Finding) -> Failure:
    """A finding that has no trace."""
    default_areas = _AREAS_BY_PLAYBOOK.get(finding.playbook, _NO_CONNECTION | _BAD_TRANSFER)
    areas = _AREAS_BY_KIND.get(str(finding.scope.get("kind")), default_areas)
    words = _split_words(finding.summary, *map(str, finding.scope.values()))
    return Failure(areas, namespace_of_finding(finding), words)


def describe_trace(trace: PathReport) -> Iterator[tuple[str, Failure]]:
    """Each host on the path that could be at fault, with its part in the failure."""
    explanation = find_explanation(trace)
    if trace.status is PathStatus.OK or (explanation and not is_partial(explanation[1])):
        return
    port = _find_port(trace)
    areas = _choose_areas(trace, port, explanation[1] if explanation else None)
    hops: tuple[PathHop, ...] = (explanation[0],) if explanation else trace.hops
    for hop in hops:
        is_server = hop.role is Role.SERVER or hop is trace.hops[-1]
        server_port = port if is_server and trace.protocol == Protocol.TCP else None
        is_closed = PathFindingId.NOT_LISTENING in hop.findings
        hop_areas = areas if is_server else areas - _SERVER
        yield hop.host, Failure(hop_areas, hop.namespace, _split_words(trace.summary), server_port, is_closed)


def _choose_areas(trace: PathReport, port: int | None, cause: Finding | None) -> frozenset[Area]:
    if cause:
        return _DNS if get_traits(cause).layer is Layer.NAME else _SERVER
    if trace.request and trace.request.fault:
        return _AREAS_BY_SIDE[trace.request.fault]
    if trace.cause and trace.cause.id == PathFindingId.NAME_UNKNOWN:
        return _DNS
    if trace.status is PathStatus.UNKNOWN and not trace.attempts.sent:
        return frozenset()  # nothing is known to be failing
    if trace.protocol == Protocol.UDP:
        return _NO_DATAGRAM | _DNS if port == DNS_PORT else _NO_DATAGRAM
    if trace.attempts.answered or trace.request:
        return _NO_CONNECTION | _BAD_TRANSFER | _SERVER
    return _NO_CONNECTION


def _find_port(trace: PathReport) -> int | None:
    try:
        return parse_question(trace.from_, trace.to).port
    except RequestError:  # a URL is displayed with its query string hidden
        return None


def _split_words(*texts: str) -> frozenset[str]:
    return frozenset(re.findall(r"[a-z0-9]+", " ".join(texts).lower()))


def group_by_host(
    findings: Iterable[tuple[str, Finding]], traces: Mapping[str, PathReport]
) -> dict[str, list[Failure]]:
    """The failures of unexplained findings, which are given with their hosts. `traces` are by finding."""
    failures: dict[str, list[Failure]] = {}
    for host, finding in findings:
        trace = traces.get(finding.fingerprint)
        is_traced = trace is not None and trace.status is not PathStatus.OK
        for name, failure in describe_trace(trace) if trace and is_traced else [(host, describe_finding(finding))]:
            failures.setdefault(name, []).append(failure)
    return failures


def omit_unrelated(leads: Sequence[Lead], failures: Sequence[Failure], servers: Collection[str] = ()) -> list[Lead]:
    """Drop the settings that could not affect any of a host's failures. `servers` are listening on a failing port."""
    # These are failures too, even on a host without findings.
    signs = [lead for lead in leads if lead.kind in (LeadKind.SERVICE, LeadKind.LOG) and lead.relevance > Relevance.LOW]
    all_failures = [*failures, *(Failure(_SERVER, words=_split_words(sign.summary)) for sign in signs)]

    def could_affect(lead: Lead, failure: Failure) -> bool:
        if lead.show and lead.show.netns not in ("", failure.namespace):
            return False
        names = failure.words | _split_words(*servers)
        return lead.area in failure.areas and _split_words(lead.program) <= names

    return [lead for lead in leads if not lead.area or any(could_affect(lead, failure) for failure in all_failures)]
