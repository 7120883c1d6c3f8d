"""Tests the destinations that the inventory expects this host to reach, in the same way as `netdiag path`.

The shell variable `expected_paths` has four words for each: its label, address or name, port and protocol.
"""

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from statistics import median_high
from typing import Annotated, Any

from bot.core.flow.reachability import REACHED_OUTCOMES, SLOW_MS, describe_outcome
from bot.core.text import sanitize_text
from bot.core.visit.probe import NULL_MEANS_ABSENT, Facts, JoinedFacts, NotApplicable, ParseError, Probe, Reading
from bot.core.visit.program import with_parameters
from bot.core.visit.scripts import read_script
from bot.core.visit.units import Milliseconds
from bot.probes import flow_attempts

ATTEMPTS = 4
"""Attempts per destination. Four detect that half of the backends are down with a probability of 94%."""
MAX_CONCURRENT = 8
"""Number of destinations that a host tests in parallel."""
UNRESOLVED_REASON = "the name does not resolve"


class ExpectedPath(Facts):
    """A destination that this host is expected to reach, and the results of the connection attempts."""

    to: str
    """The destination as written in the inventory: "db-1:5432", "dns-1:53/udp"."""
    sent: int
    """Number of attempts."""
    reached: int
    """Attempts that reached the server."""
    failed: int
    """Attempts that failed. Unanswered UDP datagrams count only if others got a reply."""
    late: int
    """Attempts that took 0.9 s or more, which suggests that the first packet was lost."""
    milliseconds: Milliseconds[Annotated[float | None, NULL_MEANS_ABSENT]]
    """Median connect time in milliseconds; null if no attempt succeeded."""
    why: str
    """Reason for the first failure; empty if no attempt failed."""
    usual: Milliseconds[Annotated[float | None, NULL_MEANS_ABSENT]] = None
    """Usual connect time in milliseconds, from netdiag's history; null if there is no history yet."""


class ExpectedPathsFacts(Facts):
    """The destinations that this host is expected to reach."""

    paths: list[ExpectedPath]
    """Results by destination."""


SCRIPT = flow_attempts.DEFINE_ATTEMPT + read_script(__name__, "connect.sh", AT_ONCE=MAX_CONCURRENT)
_PATH_HEADER = re.compile(r"^path (\S{1,300})\n", re.MULTILINE)


def with_destinations(probe: Probe[Any], destinations: Iterable[tuple[str, str, int, str]]) -> Probe[Any]:
    """Return the probe, set up to test `destinations`: the label, address, port and protocol of each destination."""
    words = " ".join(str(word) for destination in destinations for word in destination)
    return with_parameters(probe, expected_paths=words, flow_attempts=ATTEMPTS, flow_pid=0)


def parse(readings: Sequence[Reading], other_facts: JoinedFacts) -> ExpectedPathsFacts:
    """Parse the attempts. Raises ParseError, NoEvidence without a tool, or NotApplicable without a destination."""
    reading = readings[-1]
    if reading.text.strip() == "unasked":
        raise NotApplicable("no expected paths are configured")
    preamble, *sections = _PATH_HEADER.split(reading.text)
    if preamble.strip() or not sections:
        raise ParseError(f"expected the attempts for each path, got {reading.text[:60]!r}")
    paths = zip(sections[::2], sections[1::2], strict=True)
    return ExpectedPathsFacts(
        paths=[_parse_path(sanitize_text(to, 300), replace(reading, text=text), other_facts) for to, text in paths]
    )


def _parse_path(to: str, reading: Reading, other_facts: JoinedFacts) -> ExpectedPath:
    if reading.text.strip() == "unresolved":
        return ExpectedPath(to=to, sent=1, reached=0, failed=1, late=0, milliseconds=None, why=UNRESOLVED_REASON)
    attempts = flow_attempts.parse([reading], other_facts).attempts
    durations = [attempt.milliseconds for attempt in attempts if attempt.outcome in REACHED_OUTCOMES]
    failures = [
        attempt.outcome
        for attempt in attempts
        if attempt.outcome not in REACHED_OUTCOMES and (durations or attempt.outcome != "sent")
    ]
    return ExpectedPath(
        to=to,
        sent=len(attempts),
        reached=len(durations),
        failed=len(failures),
        late=sum(duration >= SLOW_MS for duration in durations),
        milliseconds=median_high(durations) if durations else None,
        why=describe_outcome(failures[0], is_udp=to.endswith("/udp")) if failures else "",
    )


PROBE = Probe(
    name="expected_paths",
    question="Can this host reach the destinations that the inventory expects?",
    script=SCRIPT,
    parse=parse,
    facts=ExpectedPathsFacts,
    timeout=30.0,
    max_bytes=32_768,
)
