"""Reads whether processes close their sockets after the connection has ended.

A leak and an overloaded server both hold many such sockets, but the server eventually closes them, oldest first. So the
oldest sockets that `socket_fds` found are checked again at the end of the visit.
"""

from collections.abc import Sequence

from bot.core.visit.probe import Cost, Facts, Idle, JoinedFacts, ParseError, Probe, Reading, Sampling
from bot.core.visit.records import READ_RECORDS, RECORD_FUNCTIONS
from bot.core.visit.scripts import read_script
from bot.core.visit.units import Seconds
from bot.probes._shared.text import LIST_DESCRIPTORS, parse_number, require_tools

MIN_INTERVAL_SECONDS = 3
"""Minimum seconds between the two samples. On a slow host, the first one ends late in the visit."""


class LeftOpenFacts(Facts):
    """Dead sockets that are still open at the end of the visit, in processes that have more than 100."""

    seconds: Seconds[float]
    """Seconds between the two samples; 0 when no process has that many."""
    close_wait: dict[str, int]
    """Percentage of its 100 oldest CLOSE_WAIT sockets that each process kept open, by pid. 100 indicates a leak."""
    detached: dict[str, int]
    """The same for disconnected TCP sockets, whose connection was reset or timed out."""
    waited: Seconds[dict[str, float | None]]
    """Seconds since the last packet on the oldest CLOSE_WAIT socket, by pid; null if `ss` does not report it."""


SCRIPT = (
    require_tools("awk", "ls")
    + LIST_DESCRIPTORS
    + RECORD_FUNCTIONS
    + read_script(__name__, "recheck_sockets.sh", READ_RECORDS=READ_RECORDS, PAUSE=MIN_INTERVAL_SECONDS)
)


def parse(readings: Sequence[Reading], _other_facts: JoinedFacts) -> LeftOpenFacts:
    """Parse how many sockets each process kept open. Raises ParseError."""
    seconds = 0.0
    percent_open: dict[str, dict[str, int]] = {"close_wait": {}, "detached": {}}
    idle_seconds_by_pid: dict[str, float | None] = {}
    for line in readings[-1].text.splitlines():
        match line.split():
            case ["none"]:
                pass
            case ["seconds", elapsed] if elapsed.replace(".", "", 1).isdecimal():
                seconds = float(elapsed)
            case ["close_wait" | "detached" as kind, pid, sampled, still_open, age]:
                percent_open[kind][pid] = 100 * parse_number(still_open) // max(1, parse_number(sampled))
                if kind == "close_wait":
                    age_ms = parse_number(age)
                    idle_seconds_by_pid[pid] = age_ms / 1000 if age_ms else None
            case _:
                raise ParseError(f"expected a process and its sockets, got {line[:60]!r}")
    return LeftOpenFacts(
        seconds=seconds,
        close_wait=percent_open["close_wait"],
        detached=percent_open["detached"],
        waited=idle_seconds_by_pid,
    )


PROBE = Probe(
    name="left_open",
    question="Are processes closing their sockets after the connection has ended?",
    script=SCRIPT,
    parse=parse,
    facts=LeftOpenFacts,
    sampling=Sampling.LAST,
    cost=Cost.MODERATE,
    timeout=10.0,
    after=("socket_fds",),
    idle=Idle("record:left-open", "none"),
)
