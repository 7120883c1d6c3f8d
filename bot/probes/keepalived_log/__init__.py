"""Reads from keepalived's log how often its virtual routers changed state in the last ten minutes, and why."""

import re
from collections.abc import Mapping, Sequence
from typing import Annotated

from bot.core.text import sanitize_text
from bot.core.visit.probe import (
    NULL_MEANS_ABSENT,
    Cost,
    Facts,
    Gather,
    JoinedFacts,
    NoEvidence,
    ParseError,
    Probe,
    Reading,
)
from bot.core.visit.records import RECORD_FUNCTIONS
from bot.core.visit.scripts import read_script
from bot.core.visit.units import Seconds
from bot.probes._shared.logs import require_logs
from bot.probes._shared.logs.script import (
    CACHE_SEARCHES,
    LOG_FUNCTIONS,
    LOG_VALUES,
    PRINT_LINES,
    PRINT_NAME,
    SEARCH_PROGRAMS,
)
from bot.probes._shared.text import get_known_facts, parse_number, require_evidence
from bot.probes.keepalived import KeepalivedFacts, VrrpInstance, VrrpRouter
from bot.probes.keepalived_log.events import (
    HORIZON_SECONDS,
    LogEvent,
    RouterHistory,
    build_history,
    is_ongoing,
    parse_events,
    parse_log_line,
)

SAME_PAUSE_SECONDS = 10.0
"""Maximum seconds between a late timer or a failover, and the kernel's or chronyd's message about the same pause."""


class VrrpHistory(VrrpRouter):
    """One virtual router, and what keepalived logged about it in the last ten minutes."""

    state: str
    """Latest state: "MASTER", "BACKUP" or "FAULT"; empty when the log that was read does not contain it."""
    moves: int
    """How often its addresses were added or removed: once per state change, twice per forced election."""
    last_move: Seconds[float | None]
    """Seconds since the last of these moves; null when there was none."""
    flapping: bool
    """Whether it is still moving: the last move was within 30 s, or within 1.5 times the longest gap so far."""
    cause: str
    """Most frequent cause of the last four moves: "stall" (keepalived did not run), "adverts" (none arrived), "check"
    (a tracked script or process on this host), "peer" (the other router lowered its priority), "interface", "refused"
    (adverts were rejected), "handover" (a router was stopped on purpose), "preempted" (by a router with a higher
    priority), "election" or "unknown". Empty without a move."""
    late: int
    """How often the master-down timer expired without a local reason in the log."""
    last_late: Seconds[float | None]
    """Seconds since the last time; null when it never happened."""
    late_now: bool
    """Whether adverts are still missing, judged like `flapping`."""
    stalls: int
    """How often keepalived found its own timers late ("A thread timer expired")."""
    longest_stall: Seconds[float]
    """Longest delay of a timer, in seconds."""
    last_stall: Seconds[float | None]
    """Seconds since the last late timer; null when there was none."""
    stood_still: str = ""
    """A message of the kernel or chronyd that shows that the whole machine was paused, such as "Forward time jump"."""
    checks: list[str]
    """Tracked scripts and processes whose result changed."""
    link_changes: int
    """How often keepalived saw an interface go up or down."""
    refused: int
    """Adverts that it rejected because password, interval, version or addresses differ."""
    rivals: list[str]
    """Addresses of other routers that sent adverts with a lower or higher priority."""
    earlier_move: Seconds[Annotated[float | None, NULL_MEANS_ABSENT]] = None
    """Seconds since the last move of the past 30 minutes, if there was none in the last ten; otherwise null."""
    late_inferred: bool = False
    """Whether `late` only follows from the changes to MASTER. Without `--log-detail`, a master that was stopped looks
    the same in the log as lost adverts."""
    last_start: Seconds[Annotated[float | None, NULL_MEANS_ABSENT]] = None
    """Seconds since keepalived started; null if that was more than ten minutes ago."""


class KeepalivedLogFacts(Facts):
    """Recent history of every virtual router whose keepalived is running."""

    source: str
    """Where the log was read: "journal" or the path of a file; empty when keepalived is not running."""
    reaches: Seconds[float]
    """How far back the log goes, in seconds, at most 600."""
    routers: list[VrrpHistory]
    """Virtual routers, in the same order as in `keepalived`."""


LOG_WINDOW_SECONDS = 1800.0
_EVENT_PATTERN = (
    "Entering|Now in|timer expired|advert|VRRP_Script|[Qq]uorum|effective priority|Netlink reports|is reporting"
    "|Starting Keepalived|Starting VRRP|Startup complete|Transition to|new MASTER election|invalid|mismatch|Dropping"
    "|wrong"
)

GATHER = Gather((), awk=read_script(__name__, "gather.awk"))

REDUCE = LOG_VALUES + read_script(__name__, "reduce.awk", EVENT_PATTERN=_EVENT_PATTERN)
SCRIPT = (
    LOG_FUNCTIONS
    + SEARCH_PROGRAMS
    + CACHE_SEARCHES
    + RECORD_FUNCTIONS
    + read_script(
        __name__,
        "read_log.sh",
        REDUCE=REDUCE,
        PRINT_LINES=PRINT_LINES,
        PRINT_NAME=PRINT_NAME,
        MAX_OTHER_PROCESSES=8,
        MAX_FILE_BYTES=400_000,
    )
)

_HOST_TIME_LINE = re.compile(r"now (\d{1,11}) ([+-])(\d\d)(\d\d)")


def parse(readings: Sequence[Reading], other_facts: JoinedFacts) -> KeepalivedLogFacts:
    """Compute the history of each router. Raises ParseError, or NoEvidence if the log is missing or too short."""
    reading = readings[-1]
    require_logs(reading.text)
    time_line, _, rest = reading.text.partition("\n")
    if time_line.strip() == "absent":
        return KeepalivedLogFacts(source="", reaches=HORIZON_SECONDS, routers=[])
    time_match = _HOST_TIME_LINE.fullmatch(time_line.strip())
    if time_match is None:
        raise ParseError(f"expected the host's time, got {time_line[:60]!r}")
    require_evidence(other_facts, "keepalived")
    facts = get_known_facts(other_facts, "keepalived")
    if isinstance(facts, KeepalivedFacts):
        instances = [instance for instance in facts.instances if instance.pid]
    else:
        instances = []
    epoch, sign, hours, minutes = time_match.groups()
    now = float(epoch)
    utc_offset = int(hours) * 3600 + int(minutes) * 60
    if sign == "-":
        utc_offset = -utc_offset
    rest, _, other_programs_log = rest.partition("\n-- others\n")
    logs = _split_logs(rest.splitlines())
    if instances:  # any user can name a process keepalived, and its log says nothing about the routers
        log_pids = {instance.pid if instance.pid in logs else 0 for instance in instances}
        logs = {pid: log for pid, log in logs.items() if pid in log_pids}
    if not logs:
        raise NoEvidence(
            "no keepalived log was found in the journal, in /var/log, or in a file that keepalived writes to"
        )
    events_by_pid: dict[int, list[LogEvent]] = {}
    covered_seconds = HORIZON_SECONDS
    for pid, (source, lines) in logs.items():
        events_by_pid[pid] = parse_events((line for line in lines if not line.startswith("from ")), now, utc_offset)
        covered_seconds = min(covered_seconds, _compute_coverage(source, lines, events_by_pid[pid], now, utc_offset))
    machine_pauses = [
        (now - event.at, event.detail)
        for event in parse_events(other_programs_log.splitlines(), now, utc_offset)
        if event.kind == "standstill"
    ]
    router_histories = [
        _summarize_router(instance, _select_events(instance, instances, events_by_pid), machine_pauses, now)
        for instance in instances
    ]
    if covered_seconds < HORIZON_SECONDS and not any(router.flapping or router.late_now for router in router_histories):
        raise NoEvidence(f"the keepalived log covers only {covered_seconds:.0f} s; {HORIZON_SECONDS:.0f} s are needed")
    source = ", ".join(dict.fromkeys(sanitize_text(source, 120) for source, _ in logs.values()))
    return KeepalivedLogFacts(source=source, reaches=round(covered_seconds, 1), routers=router_histories)


def _split_logs(lines: Sequence[str]) -> dict[int, tuple[str, list[str]]]:
    """Return the source and lines of each log by the pid that writes it, or 0 if the lines contain the pid."""
    logs: dict[int, tuple[str, list[str]]] = {}
    current_lines: list[str] | None = None
    for line in lines:
        match line.split(" ", 2):
            case ["--", pid, source] if pid.isdecimal():
                _, current_lines = logs.setdefault(parse_number(pid), (source, []))
            case _ if current_lines is not None:
                current_lines.append(line)
            case _ if line.strip():
                raise ParseError(f"expected the source of a log, got {line[:60]!r}")
    return logs


def _compute_coverage(
    source: str, lines: Sequence[str], events: Sequence[LogEvent], now: float, utc_offset: float
) -> float:
    """Return how many seconds a log covers. One that includes keepalived's startup is complete."""
    if source == "journal":
        return HORIZON_SECONDS  # the script reads a longer period
    start_times = []
    for line in lines:
        if not line.startswith("from "):
            continue
        # A dummy program name makes the timestamp parse as a log line.
        if parsed_line := parse_log_line(line.removeprefix("from ") + " x: ", now, utc_offset):
            timestamp, _, _ = parsed_line
            start_times.append(timestamp)
    if any(event.kind == "start" for event in events):
        return HORIZON_SECONDS
    if not start_times:
        return 0.0
    return max(0.0, min(HORIZON_SECONDS, now - min(start_times)))


def _select_events(
    instance: VrrpInstance, all_instances: Sequence[VrrpInstance], events_by_pid: Mapping[int, Sequence[LogEvent]]
) -> list[LogEvent]:
    """Return the events of a router's own process, and those of exited processes if its name is unique."""
    own_events = events_by_pid.get(instance.pid)
    if own_events is not None:
        return [event for event in own_events if event.name in ("", instance.name)]
    running_pids = {other.pid for other in all_instances}
    has_unique_name = sum(other.name == instance.name for other in all_instances) == 1
    return [
        event
        for event in events_by_pid.get(0, ())
        if event.name in ("", instance.name)
        and (event.pid == instance.pid or (has_unique_name and event.pid not in running_pids))
    ]


def _summarize_router(
    instance: VrrpInstance, events: Sequence[LogEvent], stalls: Sequence[tuple[float, str]], now: float
) -> VrrpHistory:
    history: RouterHistory = build_history(
        events, now, interval=instance.advert_interval, master_down=instance.master_down
    )
    extended_history = build_history(
        events, now, interval=instance.advert_interval, master_down=instance.master_down, horizon=LOG_WINDOW_SECONDS
    )
    event_ages = (*history.stalls, *history.moves)
    pause_messages = [
        message for age, message in stalls if any(abs(age - other) <= SAME_PAUSE_SECONDS for other in event_ages)
    ]
    return VrrpHistory(
        **{name: getattr(instance, name) for name in VrrpRouter.model_fields},
        state=history.state,
        moves=len(history.moves),
        last_move=history.moves[-1] if history.moves else None,
        earlier_move=extended_history.moves[-1] if extended_history.moves and not history.moves else None,
        flapping=is_ongoing(history.moves),
        cause=history.cause,
        late=len(history.missed_adverts),
        last_late=history.missed_adverts[-1] if history.missed_adverts else None,
        late_now=is_ongoing(history.missed_adverts),
        late_inferred=history.late_inferred,
        last_start=history.last_start,
        stalls=len(history.stalls),
        longest_stall=round(history.longest_stall, 3),
        last_stall=history.stalls[-1] if history.stalls else None,
        stood_still=sanitize_text(pause_messages[0], 80) if pause_messages else "",
        checks=[sanitize_text(name, 64) for name in history.checks[:10]],
        link_changes=history.link_changes,
        refused=history.refused,
        rivals=[sanitize_text(rival, 45) for rival in history.rivals[:10]],
    )


PROBE = Probe(
    name="keepalived_log",
    question="How often did the virtual routers change state in the last ten minutes, and why?",
    script=SCRIPT,
    parse=parse,
    facts=KeepalivedLogFacts,
    cost=Cost.MODERATE,
    timeout=10.0,
    max_bytes=1_048_576,
    after=("keepalived",),
    gather=GATHER,
)
