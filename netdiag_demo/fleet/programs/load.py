"""Generates the load that makes a fault visible. Every kind of load is limited.

Usage: load.py KIND WORD..., see `KINDS`. Prints "ready" once the load is established, and keeps it up until the process
is ended.
"""

import contextlib
import errno
import os
import resource
import signal
import socket
import struct
import sys
import time
from collections.abc import Callable, Iterator

CONNECT_TIMEOUT = 5.0  # seconds for one connection
MESSAGE_BYTES = 4000  # bytes of one message; more than a packet
BUSY_PROCESSES = 3  # per processor: one always has had less than its share, and runs before a waiting program
BATCH_SIZE = 40  # connections opened at once; fewer than the smallest backlog


def report_ready() -> None:
    """Notify the parent process that the load is established."""
    print("ready", flush=True)


def wait_forever() -> None:
    """Keep all sockets open until the process is ended."""
    while True:
        signal.pause()


def open_udp(address: str) -> socket.socket:
    """Open a UDP socket that can send to ADDRESS."""
    return socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM)


def open_in_batches(address: str, port: str, count: str) -> Iterator[list[socket.socket]]:
    """Open COUNT connections and yield them in batches, once the server has accepted them."""
    remaining = int(count)
    while remaining > 0:
        sockets = [
            socket.create_connection((address, int(port)), timeout=CONNECT_TIMEOUT)
            for _ in range(min(BATCH_SIZE, remaining))
        ]
        for sock in sockets:
            sock.recv(64)
        yield sockets
        remaining -= len(sockets)


def pinned(address: str, port: str, count: str) -> None:
    """Send a datagram from each of COUNT UDP sockets and close them. A stuck transmit queue keeps them in use."""
    for _ in range(int(count)):
        with open_udp(address) as sock, contextlib.suppress(OSError):
            sock.sendto(b"x", (address, int(port)))
    report_ready()
    wait_forever()


def calls(address: str, port: str, per_second: str) -> None:
    """Connect, wait for the greeting and close, PER_SECOND times a second. The timeout is one second."""
    report_ready()
    while True:
        with contextlib.suppress(OSError), socket.create_connection((address, int(port)), timeout=1.0) as sock:
            sock.recv(64)
        time.sleep(1 / float(per_second))


def parted(address: str, port: str, count: str) -> None:
    """Let the server close COUNT connections without closing this side. On a director they stay in FIN_WAIT."""
    open_sockets = []
    for sockets in open_in_batches(address, port, count):
        for sock in sockets:
            sock.send(b"bye\n")
        open_sockets += sockets
    report_ready()
    wait_forever()


def hung_up(address: str, port: str, count: str) -> None:
    """Open and close COUNT connections. They stay in TIME_WAIT on a director and on this host."""
    for sockets in open_in_batches(address, port, count):
        for sock in sockets:
            sock.close()
    report_ready()
    wait_forever()


def trickle(address: str, port: str, per_second: str) -> None:
    """Send PER_SECOND datagrams of 1000 bytes a second, forever."""
    report_ready()
    sock = open_udp(address)
    while True:
        with contextlib.suppress(OSError):
            sock.sendto(bytes(1000), (address, int(port)))
        time.sleep(1 / float(per_second))


def unread(address: str, port: str, count: str, size: str) -> None:
    """Open COUNT connections and send SIZE bytes on each to a server that never reads."""
    open_sockets = []
    for _ in range(2 * int(count)):  # when memory is short, some connections fail
        with contextlib.suppress(OSError):
            sock = socket.create_connection((address, int(port)), timeout=1.0)
            sock.setblocking(False)
            open_sockets.append(sock)
            sock.send(bytes(int(size)))
        if len(open_sockets) == int(count):
            break
    report_ready()
    wait_forever()


def orphans(address: str, port: str, count: str) -> None:
    """Open COUNT connections a second to a server that never reads, and close them with unsent data."""
    reported_ready = False
    while True:
        for _ in range(int(count)):
            with (
                contextlib.suppress(OSError),
                socket.create_connection((address, int(port)), timeout=1.0) as sock,
            ):
                sock.setblocking(False)
                with contextlib.suppress(BlockingIOError):
                    while True:
                        sock.send(bytes(65536))
            time.sleep(1 / int(count))  # the kernel would reset a burst all at once, and leave no orphans to see
        if not reported_ready:
            report_ready()
            reported_ready = True


def sink(port: str) -> None:
    """Run a UDP server that never reads."""
    server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    server.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
    server.bind(("0.0.0.0", int(port)))  # noqa: S104 - in a network namespace of its own
    report_ready()
    wait_forever()


def sources(address: str, port: str, per_second: str) -> None:
    """Send PER_SECOND datagrams a second, each from a new port, forever. Ready after the first second."""
    sent = 0
    while True:
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as sock, contextlib.suppress(OSError):
            sock.sendto(b"x", (address, int(port)))
        sent += 1
        if sent == int(per_second):
            report_ready()
        time.sleep(1 / int(per_second))


def strangers(net: str, port: str) -> None:
    """Repeatedly send datagrams to a hundred unused addresses in NET."""
    reported_ready = False
    sock = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    while True:
        for last_octet in range(10, 110):
            with contextlib.suppress(OSError):
                sock.sendto(b"x", (f"{net}.{last_octet}", int(port)))
        if not reported_ready:
            report_ready()
            reported_ready = True
        time.sleep(0.5)


def used_up(address: str, port: str) -> None:
    """Open and close connections until no local port is left, and keep trying."""
    reported_ready = False
    while True:
        try:
            with socket.create_connection((address, int(port)), timeout=CONNECT_TIMEOUT) as sock:
                sock.recv(64)
        except OSError as error:
            if error.errno == errno.EADDRNOTAVAIL and not reported_ready:
                report_ready()
                reported_ready = True
            time.sleep(0.1)


def talk(address: str, port: str) -> None:
    """Exchange large messages with an echo server forever. Reconnects if a connection hangs for two seconds."""
    report_ready()
    while True:
        with contextlib.suppress(OSError), socket.create_connection((address, int(port)), timeout=2.0) as sock:
            sock.recv(64)
            for _ in range(100):
                sock.sendall(bytes(MESSAGE_BYTES))
                received = 0
                while received < MESSAGE_BYTES:
                    received += len(sock.recv(65536)) or MESSAGE_BYTES
        time.sleep(0.05)


def bursts(address: str, port: str) -> None:
    """Send bursts of data over connections to this host itself, forever."""
    report_ready()
    while True:
        with contextlib.suppress(OSError):
            # TCP backs off after a drop, and waiting for it would pause the bursts for most of a diagnosis.
            sockets = [socket.create_connection((address, int(port)), timeout=0.2) for _ in range(8)]
            for _ in range(20):
                for sock in sockets:
                    sock.sendall(bytes(30000))
                for sock in sockets:
                    sock.recv(65536)
            for sock in sockets:
                sock.close()
        time.sleep(0.05)


def internet_checksum(data: bytes) -> int:
    """Return the Internet checksum (RFC 1071)."""
    total: int = sum(struct.unpack(f"!{len(data) // 2}H", data))
    total = (total >> 16) + (total & 0xFFFF)
    return ~(total + (total >> 16)) & 0xFFFF


def syns(address: str, port: str, per_second: str) -> None:
    """Send SYN packets from addresses of hosts that do not exist, and never complete a handshake."""
    raw_socket = socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_RAW)
    destination = socket.inet_aton(address)
    number = 0
    started = time.monotonic()
    while True:
        source = bytes((10, 99, number >> 8 & 0xFF, number & 0xFF))
        syn = struct.pack("!HHIIBBHHH", 1024 + number % 60000, int(port), number, 0, 5 << 4, 2, 64240, 0, 0)
        checksum = internet_checksum(source + destination + struct.pack("!BBH", 0, 6, len(syn)) + syn)
        syn = syn[:16] + struct.pack("!H", checksum) + syn[18:]
        ip_header = struct.pack(
            "!BBHHHBBH4s4s", 0x45, 0, 20 + len(syn), number & 0xFFFF, 0, 64, 6, 0, source, destination
        )
        with contextlib.suppress(OSError):
            raw_socket.sendto(ip_header + syn, (address, 0))
        number += 1
        if number == int(per_second):
            report_ready()
        time.sleep(max(0.0, started + number / int(per_second) - time.monotonic()))


def greed(group: str, program: str, busy_seconds: str, idle_seconds: str) -> None:
    """Use all CPU time of a control group for ON seconds and rest for OFF, with a program in the same group.

    Processes of the program that start later are moved to the group too. Only real-time processes run before this load.
    """
    procs_file = f"{group}/cgroup.procs"
    children = []
    try:
        for processor in list(os.sched_getaffinity(0)) * BUSY_PROCESSES:
            child = os.fork()
            if not child:
                use_cpu(procs_file, processor, float(busy_seconds), float(idle_seconds))
            children.append(child)
        report_ready()
        while True:
            for pid in filter(str.isdigit, os.listdir("/proc")):
                with contextlib.suppress(OSError), open(f"/proc/{pid}/comm") as comm:
                    if comm.read().startswith(program):
                        join_group(procs_file, int(pid))
            time.sleep(1.0)
    finally:
        for child in children:
            os.kill(child, signal.SIGKILL)


def join_group(procs_file: str, pid: int) -> None:
    """Move a process to a control group."""
    with open(procs_file, "w") as group:
        group.write(str(pid))


def use_cpu(procs_file: str, processor: int, busy_seconds: float, idle_seconds: float) -> None:
    """Alternate between busy and idle forever, at the same time as the other children."""
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    os.setpriority(os.PRIO_PROCESS, 0, -20)
    os.sched_setaffinity(0, [processor])
    join_group(procs_file, os.getpid())
    while True:
        if time.monotonic() % (busy_seconds + idle_seconds) >= busy_seconds:
            time.sleep(busy_seconds + idle_seconds - time.monotonic() % (busy_seconds + idle_seconds))


KINDS: dict[str, Callable[..., None]] = {
    kind.__name__: kind
    for kind in (
        pinned,
        calls,
        parted,
        hung_up,
        trickle,
        unread,
        orphans,
        sink,
        sources,
        strangers,
        used_up,
        talk,
        bursts,
        syns,
        greed,
    )
}


def main(kind: str, *args: str) -> None:
    """Generate one kind of load forever."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    _, hard_limit = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (min(8192, hard_limit), hard_limit))
    KINDS[kind](*args)


if __name__ == "__main__":
    main(*sys.argv[1:])
