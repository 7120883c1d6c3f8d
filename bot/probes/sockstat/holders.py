"""Parses which processes use the memory of TCP buffers, from the output of `ss -m`."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bot.core.text import sanitize_text
from bot.core.visit.probe import Facts, JoinedFacts, ParseError
from bot.probes._cgroup import parse_cgroup
from bot.probes._text import get_known_facts, parse_number, parse_process_lines, parse_process_stat, parse_start_time
from bot.probes.netns import Namespace, NetnsFacts
from bot.probes.units import UnitsFacts, survives_restart

HIDDEN = "a hidden process"


class MemoryHolder(Facts):
    """TCP buffer memory used by the sockets of one process, from `ss -m`."""

    pid: int
    """Process id; 0 for sockets that no process has open (closing ones, or connections that wait to be accepted)."""
    process: str
    """Process name; "a hidden process" with pid 0 for sockets of processes that this login cannot look into."""
    start_time: int
    """Start time in clock ticks since boot (field 22 of /proc/PID/stat); 0 without a process."""
    netns: str
    """Id of the network namespace of the sockets."""
    netns_label: str
    """Readable name of that namespace: "host", a pod, a container or a unit."""
    container: str
    """Its container; empty when there is none."""
    pod: str
    """Its pod; empty when there is none."""
    unit: str
    """Its service unit; empty when there is none."""
    sockets: int
    """Number of TCP sockets."""
    bytes: int
    """Bytes that they use: received but not read, written but not acknowledged, and reserved."""
    unread: int
    """Bytes received that the process has not read (skmem r)."""
    unsent: int
    """Bytes written that the peer has not acknowledged (skmem w)."""
    close_wait: int
    """Number of these sockets in CLOSE_WAIT."""
    survives_restart: bool = False
    """Whether a restart of its unit may leave it running, as it does a cron job (`KillMode=process`)."""


@dataclass(frozen=True, slots=True)
class _ProcessFiles:
    """Files of the processes by pid: command and fields of stat, and cgroup lines."""

    stats: Mapping[int, tuple[str, list[str]]]
    groups: Mapping[int, list[str]]


def parse_memory_holders(lines: Sequence[str], seen: JoinedFacts) -> list[MemoryHolder]:
    """Return the processes that use the memory, the largest first. Raises ParseError."""
    spaces, units = get_known_facts(seen, "netns"), get_known_facts(seen, "units")
    namespaces = spaces.namespaces if isinstance(spaces, NetnsFacts) else {}
    socket_rows, processes = _split_lines(lines)
    found = [
        _build_holder(words, processes, namespaces.get(words[0]) if words else None, units) for words in socket_rows
    ]
    return sorted(found, key=lambda holder: -holder.bytes)


def _split_lines(lines: Sequence[str]) -> tuple[list[list[str]], _ProcessFiles]:
    """Return the words of each `holds` line, and the process files that follow."""
    stats: dict[int, tuple[str, list[str]]] = {}
    groups: dict[int, list[str]] = {}
    socket_rows: list[list[str]] = []
    for line in lines:
        words = line.split()
        if words[:1] == ["holds"]:
            socket_rows.append(words[1:])
            continue
        for pid, file, text in parse_process_lines([line] if line else []):
            if file == "stat":
                _, command, fields = parse_process_stat(text)
                stats[pid] = command, fields
            else:
                groups.setdefault(pid, []).append(text)
    return socket_rows, _ProcessFiles(stats, groups)


def _build_holder(
    words: Sequence[str], processes: _ProcessFiles, space: Namespace | None, units: Facts | None
) -> MemoryHolder:
    if len(words) != 7:  # noqa: PLR2004 - what the script prints
        raise ParseError(f"expected a namespace and six numbers, got {' '.join(words)[:60]!r}")
    pid, sockets, held, unread, unsent, waiting = map(parse_number, words[1:])
    member = parse_cgroup(processes.groups.get(pid, ()))
    command, fields = processes.stats.get(pid, ("", []))
    inside = space if space is not None and not space.host else None
    services = units.of_pid if isinstance(units, UnitsFacts) else {}
    unit = "" if member.container or member.pod else sanitize_text(services.get(str(pid), "") or member.unit, 128)
    return MemoryHolder(
        pid=pid if pid in processes.stats else 0,
        process=sanitize_text(command, 64) if pid >= 0 else HIDDEN,
        start_time=parse_start_time(fields) if fields else 0,
        netns=sanitize_text(words[0], 20),
        netns_label=space.label if space is not None else f"net:[{sanitize_text(words[0], 20)}]",
        container=(inside.container if inside is not None else "") or member.container[:12],
        pod=(inside.pod if inside is not None else "") or member.pod,
        unit=unit,
        survives_restart=survives_restart(units, unit, pid),
        sockets=sockets,
        bytes=held,
        unread=unread,
        unsent=unsent,
        close_wait=waiting,
    )
