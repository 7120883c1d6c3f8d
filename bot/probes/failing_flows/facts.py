"""Defines the facts of the `failing_flows` probe."""

from typing import Annotated

from pydantic import Field

from bot.core.visit.probe import NULL_MEANS_ABSENT, Facts, PartialFacts
from bot.core.visit.units import Bytes, Milliseconds, PerSecond, Seconds


class FailingFlow(Facts):
    """Connections between one namespace and one peer and port that fail in the same way."""

    netns: str
    """Id of the network namespace."""
    netns_label: str
    """Readable name of that namespace: "host", a pod, a container or a unit."""
    pid: int
    """A process in that namespace, for `nsenter -t`; 0 for the host's own."""
    kind: str
    """How they fail: "unanswered" (no reply to the SYN), "refused" (by a reset), "rejected" (by an ICMP error),
    "half-open" (the client never completes the handshake), "unroutable" (no route back to the client), "stalled"
    (open, but retransmitting in vain), "reset" (open, but the peer no longer knows them), or "dns" (queries without
    an answer)."""
    direction: str
    """"outbound", "inbound", or "forwarded" for other machines."""
    protocol: str
    """"tcp" or "udp"."""
    source: str
    """Address of the client, or of one of them."""
    to: str
    """Address of the server."""
    port: int
    """Port of the server."""
    connections: int
    """Number of failing connections. Those that leave no socket are counted for two seconds."""
    seconds: Seconds[float] = 0.0
    """Seconds that the oldest one has been failing, at least; 0 when unknown."""
    idle: Seconds[float] = 0.0
    """For stalled connections: seconds that each had been idle before it stalled, at least."""
    process: str = ""
    """Name of a local process that has one of them; empty when none has."""
    rejected_by: str = ""
    """Address that sent the ICMP error; empty for other kinds."""
    confirmed: bool = False
    """Whether the evidence rules out the usual harmless look-alikes, such as scans and vanished clients."""
    total: bool = False
    """Whether every attempt that was watched failed, and no health check of a spare server explains that."""
    closed: bool = False
    """Whether the server's address belongs to this namespace, and nothing is listening on its port."""
    virtual: bool = False
    """Whether that address is a virtual address that keepalived holds."""


class StalledListener(Facts):
    """A TCP port whose server has left connections unaccepted for three seconds or more."""

    netns: str
    """Id of the network namespace."""
    netns_label: str
    """Readable name of that namespace: "host", a pod, a container or a unit."""
    port: int
    """The port."""
    waiting: int
    """Number of such connections."""
    seconds: Seconds[float]
    """Seconds that the oldest has been waiting."""
    accepted: int
    """Number of connections on this port that the server has accepted and still holds."""
    process: str
    """Name of the server; empty when unknown."""
    pid: int
    """One of its processes; 0 when unknown."""
    workers: int
    """Number of processes that have the listening socket open."""
    idle: bool
    """Whether all of them were asleep and used almost no CPU."""
    logged: str = ""
    """The known phrases in the server's last log messages about a limit or a network error, of any age, or empty."""


class ClosingServer(Facts):
    """A TCP server that closes new connections within a second, with no data or with a brief error and a reset."""

    netns: str
    """Id of the network namespace."""
    netns_label: str
    """Readable name of that namespace: "host", a pod, a container or a unit."""
    port: int
    """The server's port."""
    process: str
    """Name of the server; empty when unknown."""
    closed: int
    """Connections that it closed this way in four seconds."""
    attempts: int
    """All of its new connections in that time."""
    client: str
    """The client with the most closed connections."""
    internal: bool
    """Whether that client has a private or loopback address."""
    logged: str
    """The known phrases in the server's last log messages about a limit or a network error, of any age, or empty."""


class QueuedTransfer(Facts):
    """A bulk TCP transfer whose round-trip time has at least doubled, and is 100 ms or more above its minimum."""

    netns: str
    """Id of the network namespace."""
    peer: str
    """Address of the peer."""
    port: int
    """Port of the server, which is this host's own for an inbound connection."""
    process: str
    """Name of the local process, or else of the namespace."""
    sending: bool
    """Whether this host is the sender."""
    bytes_per_second: PerSecond[float]
    """Measured throughput."""
    delay: Milliseconds[float]
    """Queueing delay: the round-trip time above its minimum."""
    others: int
    """Active connections to other peers, summed over three listings."""
    delayed: int
    """How many of those have a similar delay."""


class FullServer(Facts):
    """A TCP server that closes new connections without reading their request, while it keeps the same number open."""

    netns: str
    """Id of the network namespace."""
    netns_label: str
    """Readable name of that namespace: "host", a pod, a container or a unit."""
    port: int
    """The server's port."""
    process: str
    """Name of the server; empty when unknown."""
    pid: int
    """One of its processes; 0 when unknown."""
    attempts: int
    """New connections in two seconds that it did not serve."""
    accepted: int
    """Connections that it keeps open."""
    idle: int
    """How many of those have received nothing for a second or more."""
    peer: str
    """The client with the most idle connections."""
    from_peer: int
    """Idle connections of that client."""


class LoggedLimit(Facts):
    """A recent log message about a limit on connections, workers or open files, or about a network error."""

    log: str
    """Path of the log, or "journal"."""
    message: str
    """The known phrases in the last such message, and the address and port in it. "..." stands for other text."""
    count: int
    """Number of such messages in the last six seconds, or in an earlier burst."""
    seconds_ago: Seconds[Annotated[float | None, NULL_MEANS_ABSENT]] = None
    """Age of the last message of an earlier burst; null if the messages are still coming."""


class LimitedTransfer(Facts):
    """A TCP transfer over a path with more than 10 ms round-trip time that moves one full window per round trip."""

    netns: str
    """Id of the network namespace."""
    netns_label: str
    """Readable name of that namespace: "host", a pod, a container or a unit."""
    peer: str
    """Address of the peer."""
    port: int
    """Port of the server, which is this host's own for an inbound connection."""
    process: str
    """Name of the local process; empty when unknown."""
    limit: str
    """What limits it: the "peer"'s receive window, this host's "own" receive window, or its send "buffer"."""
    window: Bytes[int]
    """Size of that limit in bytes."""
    rtt: Milliseconds[float]
    """Round-trip time in milliseconds."""
    bytes_per_second: PerSecond[float]
    """Measured throughput."""
    scaled: bool
    """Whether the connection uses window scaling. Without it the window is at most 64 kB."""


class FailingFlowsFacts(PartialFacts):
    """Traffic that is failing at the end of the visit."""

    flows: list[FailingFlow]
    """Groups of failing connections, at most 20: the confirmed ones first, then the largest."""
    listeners: list[StalledListener]
    """Ports at which clients are waiting."""
    full_servers: list[FullServer] = Field(default_factory=list)
    """Servers that are turning new clients away."""
    logged_limits: list[LoggedLimit] = Field(default_factory=list)
    """At most five logs per owner. They are read only while the host or its containers are receiving traffic."""
    logged_errors: list[LoggedLimit] = Field(default_factory=list)
    """Logs that keep repeating a network error or, if there are none, the HTTP status 502 or 504; five per owner."""
    closing_servers: list[ClosingServer] = Field(default_factory=list)
    """Servers that are closing at least three, and a fifth, of their new connections without serving them."""
    queued: list[QueuedTransfer] = Field(default_factory=list)
    """For each namespace, the transfer that waits longest in a queue on its path."""
    transfers: list[LimitedTransfer]
    """Transfers that a window limits, one for each peer and port."""
    logs_not_read: str = ""
    """Why the logs were not read; otherwise empty. It is not in `unseen`, because only the checks of logs depend on
    it."""
    logs_denied: bool = False
    """Whether the reason is that the host's owner has turned off log reading."""
    idle: bool = False
    """Whether the reason is that the host and its containers had no traffic."""
    earlier_limits: list[LoggedLimit] = Field(default_factory=list)
    """Bursts of messages about a limit in the last 30 minutes that are over; the latest five of each log."""
    earlier_errors: list[LoggedLimit] = Field(default_factory=list)
    """The same for network errors that were repeated at least four times, with pauses of at most three seconds."""
    working: list[str] = Field(default_factory=list)
    """Servers that the host's own namespace has connected to, as "ADDRESS PORT"; a sample on a busy host."""
    closed_ports: list[FailingFlow] = Field(default_factory=list)
    """Refused attempts at the host's own closed ports that may be a scan; at most 20."""
    unreadable_logs: list[str] = Field(default_factory=list)
    """Recently written logs that only root could read, and that another user could replace; five per owner."""
