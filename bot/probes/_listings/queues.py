"""Reads the accept queue and the owner of every TCP listener."""

from collections.abc import Mapping, Sequence

from bot.core.text import format_first_names, sanitize_text
from bot.core.visit.probe import Facts, JoinedFacts, ParseError, Reading
from bot.core.visit.scripts import read_script
from bot.core.visit.unprivileged import UNPRIVILEGED
from bot.probes._listings.namespaces import Listing, define_probe, split_namespaces
from bot.probes._listings.processes import PROCESS_FUNCTIONS, Process, split_processes
from bot.probes._shared.sockets import EXPECT_SS_HEADER
from bot.probes._shared.text import parse_number, require_tools


class AcceptQueue(Facts):
    """A listening TCP socket."""

    listener: str
    """Its address and port."""
    waiting: int
    """Connections waiting to be accepted. A full queue has one more than its backlog."""
    backlog: int
    """Limit of the queue."""
    process: str | None
    """Its owner, such as "nginx[812]", or "kernel"; null if none was found."""
    place: str
    """The owner's pod, container or unit, or else the name of the socket's network namespace."""
    netns: str = ""
    """Id of its network namespace; empty if unknown."""


class QueueListing(Listing):
    """The TCP listeners of every network namespace."""

    queues: list[AcceptQueue]
    """One for each socket, even if several share a port."""


def parse(readings: Sequence[Reading], other_facts: JoinedFacts) -> QueueListing:
    """Raises ParseError."""
    text, processes, _ = split_processes(readings[-1].text, other_facts)
    namespaces = split_namespaces(text, other_facts)
    queues = [
        _parse_queue(line, netns, namespaces.labels[netns], processes)
        for netns, lines in namespaces.lines.items()
        for line in lines
    ]
    unowned = [queue.listener for queue in queues if queue.process is None]
    unseen = [f"could not find the process that is listening on {format_first_names(unowned, 3)}"] if unowned else []
    return QueueListing(queues=queues, read=namespaces.read, unseen=namespaces.unseen + unseen)


def _parse_queue(line: str, netns: str, label: str, processes: Mapping[int, Process]) -> AcceptQueue:
    match line.split():
        case ["listens", waiting, backlog, address, inode, pid]:
            owner = processes.get(parse_number(pid))
            kernel = "kernel" if inode == "0" else None
            return AcceptQueue(
                listener=sanitize_text(address, 80),
                waiting=parse_number(waiting),
                backlog=parse_number(backlog),
                process=str(owner) if owner else kernel,
                place=owner.workload if owner and owner.workload and owner.netns == netns else label,
                netns=netns,
            )
    raise ParseError(f"expected a listener, got {line[:60]!r}")


PROBE = define_probe(
    "all_queues",
    "How full is the accept queue of each TCP listener?",
    require_tools("ss")
    + UNPRIVILEGED
    + PROCESS_FUNCTIONS
    + read_script(__name__, "queues.sh", ADD_OWNERS=EXPECT_SS_HEADER + read_script(__name__, "add_owners.awk")),
    parse,
    QueueListing,
)
