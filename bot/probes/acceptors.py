"""Reads why processes do not accept connections while their accept queue is nearly full.

It runs only when an accept queue is nearly full. Then it reads the threads of the processes that have the listening
socket open, and of their children that do too, three times within half a second. A state counts only if it is the same
each time.
"""

import re
from collections.abc import Mapping, Sequence

from bot.core.text import format_first_names, sanitize_text
from bot.core.visit.probe import DENIED, Facts, Idle, JoinedFacts, ParseError, PartialFacts, Probe, Reading
from bot.core.visit.scripts import read_script
from bot.probes._text import (
    LIST_PROCESSES,
    get_known_facts,
    parse_number,
    parse_process_lines,
    parse_process_stat,
    require_tools,
)
from bot.probes.listen_queues import ListenFacts
from bot.probes.socket_fds import parse_open_file_limit

LOOKS = 3


class Acceptor(Facts):
    """A process that could accept connections from a listening socket whose queue is nearly full."""

    inode: int
    """Inode of the listening socket."""
    pid: int
    """Process id."""
    process: str
    """Process name (comm)."""
    threads: int
    """Number of threads."""
    blocked: int
    """Threads in uninterruptible sleep (state D) in all three readings: they wait for a disk, a file server or a
    lock."""
    blocked_in: str
    """Kernel function in which a blocked thread waits (wchan), for example "rpc_wait_bit_killable"; empty when
    unknown."""
    stopped: bool
    """Whether all threads were stopped (by a signal or a debugger) or frozen (by their cgroup) in all three
    readings."""
    descriptors: int
    """Number of open file descriptors."""
    fd_limit: int
    """Soft limit of open files; 0 when unlimited or unknown."""
    throttled: int
    """How often its cgroup used up its CPU quota during the readings; 0 also without a quota."""


class AcceptorsFacts(PartialFacts):
    """Processes that should accept connections."""

    acceptors: list[Acceptor]
    """Processes that could accept, at most 32, for queues filled to 80 % or more. Empty when no queue is nearly
    full."""


SCRIPT = require_tools("grep", "awk", "ls") + LIST_PROCESSES + read_script(__name__, "acceptors.sample_threads.sh")

_FROZEN = frozenset({"do_freezer_trap", "__refrigerator"})
_TASK = re.compile(r"task/(\d{1,10})/(stat|wchan)")


def parse(readings: Sequence[Reading], _seen: JoinedFacts) -> AcceptorsFacts:
    """Parse the processes with the socket open, then the state of their threads. Raises ParseError."""
    text = readings[-1].text
    unseen = _explain_unowned(_UNOWNED.findall(text), _seen)
    text = _UNOWNED.sub("", text)
    if text.strip() == "none":
        return AcceptorsFacts(acceptors=[], unseen=unseen)
    held: list[tuple[int, int, int]] = []
    looks: list[dict[int, dict[str, list[str]]]] = []
    commands: dict[int, str] = {}
    limits: dict[int, int] = {}
    throttled: dict[int, list[int]] = {}
    for line in text.splitlines():
        match line.split():
            case ["holds", holder, inode, count]:
                held.append((parse_number(holder), parse_number(inode), parse_number(count)))
            case ["throttled", slowed, periods]:
                throttled.setdefault(parse_number(slowed), []).append(parse_number(periods))
            case ["look", _]:
                looks.append({})
            case _ if line:
                for pid, file, rest in parse_process_lines([line]):
                    if file == "comm":
                        commands[pid] = sanitize_text(rest, 64)
                    elif file == "limits":
                        limits[pid] = parse_open_file_limit(rest)
                    elif (task := _TASK.fullmatch(file)) and looks:
                        place = 0 if task[2] == "stat" else 1
                        thread = looks[-1].setdefault(pid, {}).setdefault(task[1], ["", ""])
                        thread[place] = parse_process_stat(rest)[2][0] if place == 0 else rest.strip()
                    else:
                        raise ParseError(f"expected the state of a thread, got {line[:60]!r}")
    if not held or len(looks) != LOOKS:
        raise ParseError(f"expected processes and {LOOKS} readings of them, got {len(held)} and {len(looks)}")
    return AcceptorsFacts(
        acceptors=[
            _build_acceptor(pid, inode, count, [look.get(pid, {}) for look in looks]).model_copy(
                update={
                    "process": commands.get(pid, ""),
                    "fd_limit": limits.get(pid, 0),
                    "throttled": _compute_increase(throttled.get(pid, ())),
                }
            )
            for pid, inode, count in held
            if any(pid in look for look in looks)
        ],
        unseen=unseen,
    )


_UNOWNED = re.compile(r"^unowned (\d{1,12})(?:\n|\Z)", re.MULTILINE)


def _explain_unowned(inodes: Sequence[str], seen: JoinedFacts) -> list[str]:
    """Say for which listeners with a nearly full queue no process was found."""
    if not inodes:
        return []
    queues = get_known_facts(seen, "listen_queues")
    places = {str(q.inode): q.local for q in queues.listeners} if isinstance(queues, ListenFacts) else {}
    names = format_first_names([places.get(inode, f"socket {inode}") for inode in sorted(inodes)], 3)
    return [f"the process that should accept on {names} cannot be seen: {DENIED}"]


def _build_acceptor(pid: int, inode: int, count: int, looks: Sequence[Mapping[str, list[str]]]) -> Acceptor:
    always = set.intersection(*(set(look) for look in looks))
    blocked = [tid for tid in sorted(always, key=int) if all(look[tid][0] == "D" for look in looks)]
    still = [tid for tid in always if all(_is_halted(look[tid]) for look in looks)]
    return Acceptor(
        inode=inode,
        pid=pid,
        process="",
        threads=len(looks[-1]) or len(looks[0]),
        blocked=len([tid for tid in blocked if tid not in still]),
        blocked_in=next(
            (where for tid in blocked if (where := sanitize_text(looks[-1][tid][1], 64)) not in ("", "0")), ""
        ),
        stopped=bool(always) and len(still) == len(always),
        descriptors=count,
        fd_limit=0,
        throttled=0,
    )


def _is_halted(thread: Sequence[str]) -> bool:
    return thread[0] in ("T", "t") or thread[1] in _FROZEN


def _compute_increase(values: Sequence[int]) -> int:
    return max(0, values[-1] - values[0]) if values else 0


PROBE = Probe(
    name="acceptors",
    question="Why do processes with a full accept queue not accept connections?",
    script=SCRIPT,
    parse=parse,
    facts=AcceptorsFacts,
    max_bytes=1_048_576,
    after=("listen_queues", "socket_fds"),
    labels=("listen_queues", "socket_fds"),
    idle=Idle("queued", "none"),
)
