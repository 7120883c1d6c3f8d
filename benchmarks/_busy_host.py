"""Creates a busy host: many processes with open descriptors, spread over network namespaces.

Each process is a `sleep` that inherited its descriptors, so that thousands need little memory. Half of the sockets are
TCP connections (both ends on the host), half are pairs of Unix sockets; each process also holds three files. A leaking
process holds connections that its peers have closed. All processes end with process 1 of the pid namespace.
"""

import ctypes
import fcntl
import os
import resource
import socket
import struct
import subprocess
from dataclasses import dataclass

_CLONE_NEWNET = 0x40000000
_SIOCSIFFLAGS = 0x8914
_IFF_UP = 1
_SLEEP_COMMAND = ("sleep", "1000000")
_PING_COMMAND = ("ping", "-q", "-i", "0.1", "-w", "3600", "127.0.0.1")
_FILES_PER_PROCESS = 3
_SPARE_DESCRIPTORS = 64


@dataclass(frozen=True, slots=True)
class HostSize:
    """The size of the host: processes, socket descriptors, network namespaces besides the host's own, and how many
    processes leak. The leaking ones together hold half of all sockets.
    """

    processes: int
    sockets: int
    namespaces: int
    leaks: int = 0
    conntrack: int = 0
    """Conntrack entries. With any, the host also forwards packets."""
    traffic: bool = False
    """Whether the listener of every namespace keeps sending packets, so that no namespace is idle."""

    def __str__(self) -> str:
        leak_note = f" ({self.sockets // 2:,} leaked)" if self.leaks else ""
        conntrack_note = f", {self.conntrack:,} conntrack entries" if self.conntrack else ""
        namespaces = f"{self.namespaces} {'active ' if self.traffic else ''}namespaces"
        return f"{self.processes:,} processes, {self.sockets:,} sockets{leak_note}, {namespaces}{conntrack_note}"


def start_processes(size: HostSize) -> None:
    """Start all processes. Call this in process 1 of new pid, mount and network namespaces."""
    with open("/proc/self/oom_score_adj", "w") as score:
        score.write("1000")
    leaked_socket_count = size.sockets // 2 if size.leaks else 0
    # Sockets are opened in fours: both ends of a TCP connection and a Unix socket pair.
    sockets_per_process = round((size.sockets - leaked_socket_count) / max(1, size.processes - size.leaks) / 4) * 4
    sockets_per_leak = leaked_socket_count // max(1, size.leaks)
    fd_limit = max(sockets_per_process, sockets_per_leak) * 2 + _SPARE_DESCRIPTORS
    _, hard_limit = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (fd_limit, max(fd_limit, hard_limit)))
    bring_up_loopback()
    read_fd, write_fd = os.pipe()
    namespace_count = size.namespaces + 1  # the host's own network namespace is the first
    for index in range(namespace_count):
        process_count = _divide_evenly(size.processes, namespace_count, index)
        leaks = _divide_evenly(size.leaks, namespace_count, index)
        if os.fork() == 0:
            _fill_namespace(
                index, process_count - 1, leaks, sockets_per_process, sockets_per_leak, traffic=size.traffic
            )
    os.close(write_fd)
    while os.read(read_fd, 1):  # returns nothing once every namespace is ready and has closed its end
        pass
    os.close(read_fd)


def _divide_evenly(total: int, namespace_count: int, index: int) -> int:
    """Return one namespace's share of `total`. The remainder goes to the first namespaces."""
    share, remainder = divmod(total, namespace_count)
    return share + 1 if index < remainder else share


def _fill_namespace(
    index: int, process_count: int, leaks: int, sockets_per_process: int, leaked_socket_count: int, *, traffic: bool
) -> None:
    """Fill one network namespace with its processes. This process becomes the listener."""
    os.setsid()  # as container runtimes and service managers do
    if index:
        if ctypes.CDLL(None, use_errno=True).unshare(_CLONE_NEWNET) != 0:
            os._exit(1)
        bring_up_loopback()
    server = socket.create_server(("127.0.0.1", 80), backlog=100)
    for number in range(process_count):
        if number < leaks:
            descriptors = _open_leaked_sockets(leaked_socket_count, server)
        else:
            descriptors = _open_descriptors(sockets_per_process, server)
        subprocess.Popen(_SLEEP_COMMAND, pass_fds=descriptors, stdin=subprocess.DEVNULL)
        for descriptor in descriptors:
            os.close(descriptor)
    os.set_inheritable(server.fileno(), True)
    os.dup2(os.open(os.devnull, os.O_WRONLY), 1)
    program = _PING_COMMAND if traffic else _SLEEP_COMMAND
    os.execvp(program[0], program)  # closes the pipe: this namespace is ready


def _open_descriptors(socket_count: int, server: socket.socket) -> list[int]:
    descriptors: list[int] = []
    for _ in range(socket_count // 4):
        descriptors += _open_connection(server)
        descriptors += [end.detach() for end in socket.socketpair()]
    return descriptors + [os.open("/dev/null", os.O_RDONLY) for _ in range(_FILES_PER_PROCESS)]


def _open_leaked_sockets(socket_count: int, server: socket.socket) -> list[int]:
    """Hold leaked sockets: half are in CLOSE_WAIT, half were reset and have no connection any more."""
    descriptors = []
    for number in range(socket_count):
        client_fd, server_fd = _open_connection(server)
        client = socket.socket(fileno=client_fd)
        if number % 2:
            client.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        client.close()
        descriptors.append(server_fd)
    return descriptors


def _open_connection(server: socket.socket) -> tuple[int, int]:
    client = socket.create_connection(server.getsockname())
    return client.detach(), server.accept()[0].detach()


def bring_up_loopback() -> None:
    """Bring up the loopback link of this network namespace."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as any_socket:
        fcntl.ioctl(any_socket, _SIOCSIFFLAGS, struct.pack("16sh22x", b"lo", _IFF_UP))
