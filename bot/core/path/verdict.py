"""Decides from the attempts and the findings of each hop whether connections work, and where they fail."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from statistics import median_high

from bot.core.durations import format_exact_duration
from bot.core.path.answer import HopState, PathAttempts, PathCause, PathHop, PathStatus, SummaryParts, name_hop
from bot.core.path.question import PathQuestion
from bot.core.path.ranking import PLAYBOOK, assumes, find_cause, find_cause_despite, get_traits, is_certain
from bot.core.report.report import Finding, Severity
from bot.core.report.traits import Outcome, Premise

SLOW_MS = 900.0
"""A lost SYN costs a second, which is far longer than a healthy handshake."""
REACHED = frozenset({"answered", "connected", "closed"})
"""Outcomes of attempts that reached the server."""

OUTCOME_TEXTS = {
    "refused": "connection refused",
    "unreachable": "no route to host",
    "silent": "connection timed out",
    "mute": "connected, but the server sent no data",
    "no port": "no free local port",
    "sent": "some datagrams got no reply",
    "forbidden": "rejected by the host's own firewall",
}


@dataclass(frozen=True, slots=True)
class AttemptResult:
    """One attempt. `sender` is the source of an ICMP error, if that was not the destination."""

    outcome: str
    milliseconds: float
    sender: str = ""


@dataclass(frozen=True, slots=True)
class Verdict:
    """The parts of a `PathReport` that follow from the attempts and the hops."""

    status: PathStatus
    summary: str
    attempts: PathAttempts
    hops: tuple[PathHop, ...]
    broken_at: str | None = None
    cause: PathCause | None = None
    parts: SummaryParts | None = None


def judge_path(
    question: PathQuestion, tried: Sequence[AttemptResult], hops: Sequence[PathHop], *, arrives: bool
) -> Verdict:
    """Judge a path by its attempts, or without a port by the findings of its hops.

    `arrives` is whether the path was followed to the destination.
    """
    times = [one.milliseconds for one in tried if one.outcome in REACHED]
    attempts = PathAttempts(sent=len(tried), answered=len(times), milliseconds=tuple(times))
    named = f"{question.begin} reaches {question.end}"

    def verdict(
        status: PathStatus, parts: SummaryParts, where: str | None = None, cause: PathCause | None = None
    ) -> Verdict:
        return Verdict(status, parts.join(), attempts, tuple(hops), where, cause, parts)

    if times and len(times) == len(tried):
        answered = any(one.outcome == "answered" for one in tried)
        where, cause, detail = _explain(hops, certain=True, despite=Outcome.ANSWERED if answered else Outcome.CONNECTED)
        if cause is None and all(one.outcome == "closed" for one in tried):
            where, cause, detail = _explain(hops, certain=False, despite=Outcome.CLOSED)
        if cause is not None:
            headline = f"{question.begin} connects to {question.end}, but traffic is failing"
            return verdict(PathStatus.BROKEN, SummaryParts(headline=headline, detail=detail), where, cause)
        if median_high(times) < SLOW_MS:
            separator, detail = (
                (", ", _describe_success(tried))
                if answered
                else (": ", f"the handshake succeeds, {_describe_success(tried)}")
            )
            parts = SummaryParts(headline=named, detail=detail, after_change=f"{named} now", separator=separator)
            shown = tuple(hop.model_copy(update={"state": _state_when_passing(hop)}) for hop in hops)
            return replace(verdict(PathStatus.OK, parts), hops=shown)
        where, cause, detail = _explain(hops, certain=False)
        slow = f"but only after about {_format_seconds(median_high(times))}"
        detail = detail or "the first SYN is being lost"
        parts = SummaryParts(headline=f"{named}, {slow}", detail=detail, after_change=f"{named} now, {slow}")
        return verdict(PathStatus.SLOW, parts, where, cause)
    got_response = any(one.outcome != "sent" for one in tried)
    where, cause, detail = _explain(hops if tried else _ignore_sources(hops), certain=not got_response)
    if cause is None and not got_response:
        if question.port is None and arrives and all(map(_would_pass, hops)):
            detail = "according to the routes and firewall rules; nothing was sent"
            return verdict(
                PathStatus.OK, SummaryParts(headline=named, detail=detail, after_change=f"{named} now", separator=", ")
            )
        detail = "the datagrams got neither a reply nor an ICMP error" if tried else _describe_nat_caveat(hops)
        headline = f"it is unknown whether {named}"
        return verdict(
            PathStatus.UNKNOWN, SummaryParts(headline=headline, detail=detail, after_change=f"{headline} now")
        )
    if cause is None:
        outcome = Counter(one.outcome for one in tried if one.outcome not in REACHED).most_common(1)[0][0]
        sender = next(
            (f" (ICMP error from {one.sender})" for one in tried if one.outcome == outcome and one.sender), ""
        )
        cause = PathCause(id=f"path-{outcome.replace(' ', '-')}", summary=OUTCOME_TEXTS.get(outcome, outcome) + sender)
        detail = cause.summary
    if times:
        headline = (
            f"{len(tried) - len(times)} of {len(tried)} connections from {question.begin} to {question.end} failed"
        )
        still = ""
    else:
        headline = f"{question.begin} cannot reach {question.end}"
        still = f"{question.begin} still cannot reach {question.end}"
    return verdict(PathStatus.BROKEN, SummaryParts(headline=headline, detail=detail, after_change=still), where, cause)


def _explain(
    hops: Sequence[PathHop], *, certain: bool, despite: Outcome | None = None
) -> tuple[str | None, PathCause | None, str]:
    """The host at fault, the cause, and a sentence with both. `certain` leaves out what is only likely."""
    where, finding = find_cause_despite(despite, hops) if despite else find_cause(hops)
    if where is None or finding is None or (certain and not is_certain(finding)):
        return None, None, ""
    cause = PathCause(id=finding.id, summary=finding.short or finding.summary)
    words = f"{name_hop(where)} {finding.summary}" if finding.playbook == PLAYBOOK else f"{where.host}: {cause.summary}"
    return where.host, cause, words


def can_cause(finding: Finding, tried: Sequence[AttemptResult]) -> bool:
    """Whether a finding agrees with the outcome of the attempts."""
    outcomes = {one.outcome for one in tried}
    if finding.playbook != PLAYBOOK:
        return True
    # without a local port, no packet was sent
    return outcomes != {"no port"} and (
        outcomes != {"refused"} or Outcome.REFUSED in get_traits(finding).consistent_with
    )


def _ignore_sources(hops: Sequence[PathHop]) -> Sequence[PathHop]:
    """The hosts without findings that depend on the source, where a router before them may have translated it."""
    near, far = hops[:2], hops[2:]
    kept = ([one for one in hop.details if not assumes(one, Premise.NO_SNAT)] for hop in far)
    return [*near, *(hop.model_copy(update={"details": tuple(found)}) for hop, found in zip(far, kept, strict=True))]


def _state_when_passing(hop: PathHop) -> HopState:
    """Findings on a hop do not matter if the connection works."""
    return HopState.OK if hop.state is HopState.BAD else hop.state


def _would_pass(hop: PathHop) -> bool:
    """Whether a hop would forward the connection, when none was tried."""
    return hop.state is not HopState.UNKNOWN and all(one.severity is not Severity.CRITICAL for one in hop.details)


def _describe_nat_caveat(hops: Sequence[PathHop]) -> str:
    """What would stop a connection whose source is not translated."""
    found = ((hop, one) for hop in hops for one in hop.details if assumes(one, Premise.NO_SNAT))
    hop, finding = next(found, (None, None))
    return f"{hop.host} {finding.summary}, unless an earlier hop masquerades the source" if hop and finding else ""


def _describe_success(tried: Sequence[AttemptResult]) -> str:
    took = median_high(one.milliseconds for one in tried)
    late = [one.milliseconds for one in tried if one.milliseconds >= SLOW_MS]
    but = f", {len(late)} of them only after about {_format_seconds(max(late))}" if late else ""
    return f"{len(tried)} of {len(tried)} attempts, {f'{took:.0f} ms' if took >= 1 else 'under 1 ms'}{but}"


def _format_seconds(milliseconds: float) -> str:
    return format_exact_duration(round(milliseconds / 1000))
