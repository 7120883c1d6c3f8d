"""Lists the running programs by name, user, and unit or container. Arguments may hold secrets, and are never read."""

import re
from collections.abc import Mapping, Sequence

from bot.core.text import sanitize_text
from bot.core.visit.probe import Cost, Facts, Gather, JoinedFacts, ParseError, PartialFacts, Probe, Reading
from bot.core.visit.scripts import read_script
from bot.core.visit.units import Seconds
from bot.probes._cgroup import parse_cgroup
from bot.probes._text import LIST_DESCRIPTORS, get_known_facts, parse_number, require_evidence
from bot.probes._workload import describe_workload
from bot.probes.netns import NetnsFacts
from bot.probes.units import UnitsFacts

SHOWN = 1_000
_TICKS = 100  # USER_HZ, the time unit of /proc: 100 on every architecture except Alpha


class Program(Facts):
    """The processes of one program that share a user, and a unit or container."""

    name: str
    """Program name, such as "sshd". The kernel keeps 15 characters; the rest comes from the executable, if readable."""
    user: str
    """User name, or the uid in a container and for users that are not in /etc/passwd."""
    unit: str
    """The service that the processes belong to, such as "nginx.service"; empty if there is none."""
    container: str
    """Their container; empty for programs of the host itself."""
    pod: str
    """Their pod; empty if there is none."""
    processes: int
    """Number of processes. Kernel threads and zombies are not counted."""
    pid: int
    """Pid of the oldest process."""
    seconds: Seconds[float]
    """Seconds since the oldest of them started."""
    newest: Seconds[float]
    """Seconds since the newest of them started."""
    open_files: int | None
    """The lowest soft limit on open files among the processes."""


class ProgramsFacts(PartialFacts):
    """The running programs."""

    running: list[Program]
    """Programs of the host itself first, then those in containers; at most 1000."""


GATHER = Gather(
    ("pid/stat", "pid/cgroup", "pid/limits"),
    skips="^Max [^o]|^Limit ",
    more="stat -c '/proc/owner:%u %n' /proc/[0-9]*\n",
    awk=read_script(__name__, "programs.gather.awk", PROGRAMS_MAX_SHOWN=SHOWN),
)

SCRIPT = LIST_DESCRIPTORS + "list_links -d $PLAN\n:\n"

_RUN = re.compile(
    r"run (\d{1,9}) (\d{1,10}) (\d{1,20}) (\d{1,20}) (-|\d{1,20}) (\d{1,10})\t([^\t]{0,4000})\t(.{0,100})", re.DOTALL
)
_USER = re.compile(r"user (\d{1,10}) (\S{1,64})")
_LINK = re.compile(r"l[^/]{0,120} /proc/(\d{1,10})/(exe|ns/net)(?: -> (.+))?")
"""A link that this user may not read has no arrow."""
_CUT = 15
"""The length at which the kernel truncates a process name."""


def parse(readings: Sequence[Reading], seen: JoinedFacts) -> ProgramsFacts:
    """Parse one line per program, and merge those of the same unit or container. Raises ParseError."""
    require_evidence(seen, "netns")
    reading = readings[-1]
    head, _, body = reading.text.partition("\n")
    if not re.fullmatch(r"programs [1-9]\d{0,9}", head):
        raise ParseError(f"expected the number of programs, got {head[:60]!r}")
    runs: list[re.Match[str]] = []
    users: dict[str, str] = {}
    links: dict[tuple[str, str], str] = {}
    for line in body.split("\n"):
        if run := _RUN.fullmatch(line):
            runs.append(run)
        elif user_match := _USER.fullmatch(line):
            users[user_match[1]] = sanitize_text(user_match[2], 64)
        elif link := _LINK.fullmatch(line):
            links[link[1], link[2]] = link[3] or ""
        elif line:
            raise ParseError(f"expected a program, got {line[:60]!r}")
    spaces = get_known_facts(seen, "netns")
    found: dict[tuple[str, ...], Program] = {}
    for run in runs:
        owner = _find_owner(run, links, seen)
        name = _complete_name(run[8], links.get((run[2], "exe"), ""))
        user = run[6] if owner["container"] else users.get(run[6], run[6])
        program = Program(
            name=name,
            user=user,
            **owner,
            processes=parse_number(run[1]),
            pid=parse_number(run[2]),
            seconds=_compute_age(reading, run[3]),
            newest=_compute_age(reading, run[4]),
            open_files=None if run[5] == "-" else parse_number(run[5]),
        )
        key = (name, user, *owner.values())
        found[key] = _join_programs(found[key], program) if key in found else program
    left = parse_number(head.split()[1]) - len(runs)
    return ProgramsFacts(
        running=sorted(found.values(), key=lambda program: (program.container != "", program.name, program.pid)),
        unseen=[
            *(spaces.hidden if isinstance(spaces, NetnsFacts) else ()),
            *([f"{left} programs were skipped, because the limit is {SHOWN}"] if left > 0 else ()),
        ],
    )


def _find_owner(run: "re.Match[str]", links: Mapping[tuple[str, str], str], seen: JoinedFacts) -> dict[str, str]:
    member, units = parse_cgroup([run[7]]), get_known_facts(seen, "units")
    if not member.container and not member.pod:
        unit = units.of_pid.get(run[2], "") if isinstance(units, UnitsFacts) else ""
        return {"unit": sanitize_text(unit or member.unit, 128), "container": "", "pod": ""}
    inode = links.get((run[2], "ns/net"), "").removeprefix("net:[").removesuffix("]")
    names = describe_workload(inode, member, "", seen)
    return {"unit": "", "container": names["container"] or "?", "pod": names["pod"]}


def _complete_name(name: str, file: str) -> str:
    """Return the executable's name if the process name is a truncation of it."""
    base = file.removesuffix(" (deleted)").rpartition("/")[2]
    return sanitize_text(base if len(name) >= _CUT and base.startswith(name) else name, 64)


def _compute_age(reading: Reading, ticks: str) -> float:
    return max(0.0, round(reading.uptime - parse_number(ticks) / _TICKS, 1))


def _join_programs(one: Program, other: Program) -> Program:
    oldest = max(one, other, key=lambda program: program.seconds)
    limits = [program.open_files for program in (one, other) if program.open_files is not None]
    totals = {"processes": one.processes + other.processes, "newest": min(one.newest, other.newest)}
    return oldest.model_copy(update=totals | {"open_files": min(limits, default=None)})


PROBE = Probe(
    name="programs",
    question="Which programs are running, as which user, since when, and with what file descriptor limit?",
    script=SCRIPT,
    parse=parse,
    facts=ProgramsFacts,
    cost=Cost.MODERATE,
    max_bytes=1_048_576,
    after=("units", "netns"),
    labels=("units", "netns"),
    gather=GATHER,
)
