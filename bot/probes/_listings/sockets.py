"""Counts the socket descriptors of every process."""

from collections.abc import Collection, Sequence
from typing import NamedTuple

from bot.core.change.traffic import SSH_SERVERS
from bot.core.text import format_first_names
from bot.core.visit.file_reads import READ_TCP_TABLE
from bot.core.visit.probe import Facts, JoinedFacts, ParseError, Reading
from bot.core.visit.scripts import read_script
from bot.probes._listings.namespaces import Listing, define_probe, split_namespaces
from bot.probes._listings.processes import PROCESS_FUNCTIONS, Process, split_processes
from bot.probes._shared.text import parse_number, parse_numbers


class SocketHolder(Facts):
    """A process that has a socket."""

    process: str
    """Its name and pid, such as "nginx[812]"."""
    place: str
    """Its pod, container or unit, or else the name of its network namespace."""
    sockets: int
    """Number of socket descriptors."""
    close_wait: int | None
    """How many of them are in CLOSE_WAIT; null if unknown."""
    detached: int | None
    """How many of them are TCP sockets without a connection; null if unknown."""
    descriptors: int
    """Number of descriptors of all kinds."""
    fd_limit: int
    """Soft limit of open files; 0 when unknown or unlimited."""
    netns: str = ""
    """Id of its network namespace; empty if unknown."""


class SocketListing(Listing):
    """The sockets of every process."""

    holders: list[SocketHolder]
    """The processes that have a socket, except for those of netdiag's own SSH session."""
    skipped: int = 0
    """Number of processes that were not read."""


class _Counts(NamedTuple):
    descriptors: int
    sockets: int
    close_wait: int
    listening: int
    unlisted: int


def parse(readings: Sequence[Reading], other_facts: JoinedFacts) -> SocketListing:
    """Raises ParseError."""
    text, processes, process_count = split_processes(readings[-1].text, other_facts)
    namespace_text, separator, rest = text.rpartition("\ndisconnected ")
    if not separator:
        raise ParseError(f"expected the socket counts, got {text[-60:]!r}")
    namespaces = split_namespaces(namespace_text, other_facts)
    disconnected_text, *lines = rest.splitlines()
    counts_by_pid, ancestors = _parse_counts(lines)
    # A socket in no table may also be unbound, or of a family without one, so the kernel's count has to confirm it.
    unlisted_count = sum(counts.unlisted for counts in counts_by_pid.values())
    are_unlisted_tcp = not namespaces.unseen and unlisted_count <= parse_number(disconnected_text)
    holders = []
    for pid, counts in sorted(counts_by_pid.items()):
        process = processes.get(pid)
        if process is None or _is_own_session(process, counts, ancestors):
            continue
        holders.append(
            SocketHolder(
                process=str(process),
                place=process.workload or namespaces.labels.get(process.netns, ""),
                sockets=counts.sockets,
                close_wait=None if counts.unlisted and namespaces.unseen else counts.close_wait,
                detached=counts.unlisted if are_unlisted_tcp or not counts.unlisted else None,
                descriptors=counts.descriptors,
                fd_limit=process.fd_limit,
                netns=process.netns,
            )
        )
    unread = [
        str(process) for pid, process in processes.items() if process.has_descriptors and pid not in counts_by_pid
    ]
    unseen = [f"could not read the descriptors of {format_first_names(unread, 3)}"] if unread else []
    return SocketListing(
        holders=holders,
        skipped=len(unread),
        read=1 - len(unread) / max(1, process_count),
        unseen=unseen + namespaces.unseen,
    )


def _parse_counts(lines: Sequence[str]) -> tuple[dict[int, _Counts], set[int]]:
    counts_by_pid = {}
    ancestors = set()
    for line in lines:
        match line.split():
            case ["holds", pid, *numbers] if len(numbers) == len(_Counts._fields):
                counts_by_pid[parse_number(pid)] = _Counts(*parse_numbers(numbers))
            case ["ancestor", pid]:
                ancestors.add(parse_number(pid))
            case _:
                raise ParseError(f"expected the counts of a process, got {line[:60]!r}")
    return counts_by_pid, ancestors


def _is_own_session(process: Process, counts: _Counts, ancestors: Collection[int]) -> bool:
    """The SSH server itself belongs to the host, and so does whatever started a local netdiag."""
    return process.pid in ancestors and process.name in (*SSH_SERVERS, "sudo") and not counts.listening


PROBE = define_probe(
    "all_sockets",
    "How many sockets does each process have?",
    PROCESS_FUNCTIONS
    + read_script(
        __name__,
        "sockets.sh",
        READ_SOCKETS=read_script(__name__, "read_sockets.awk"),
        COUNT_SOCKETS=READ_TCP_TABLE + read_script(__name__, "count_sockets.awk"),
    ),
    parse,
    SocketListing,
)
