"""Simulates clients of the demo servers. They run in the namespaces of the switch, and their number is limited.

Usage: clients.py hold ADDRESS PORT COUNT      COUNT open connections with some traffic, and bursts of short ones
       clients.py dial ADDRESS PORT COUNT      COUNT HTTP clients that send one request per connection
       clients.py leak ADDRESS PORT COUNT MORE COUNT connections closed and COUNT reset; then MORE of each, slowly

Each prints "ready" once its load is established. `dial` keeps its numbers of served and failed requests in the file
that the environment variable COUNTS names.
"""

import contextlib
import os
import random
import resource
import select
import selectors
import signal
import socket
import struct
import sys
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass

Address = tuple[str, int]

BATCH_SIZE = 40  # connections opened at once; fewer than the smallest backlog
TIMEOUT = 10.0  # seconds within which a healthy server answers
RETRY_SECONDS = 0.5  # seconds before another attempt if the server is not available


def report_ready() -> None:
    """Notify the parent process that the load is established."""
    print("ready", flush=True)


# --- hold: a healthy, busy server ---------------------------------------------------------------------------------


def open_connections(address: Address, count: int) -> list[socket.socket]:
    """Open `count` connections and wait until the server has accepted each. This limits its accept queue."""
    connections = [socket.create_connection(address, timeout=TIMEOUT) for _ in range(count)]
    for connection in connections:
        connection.recv(64)
    return connections


def is_open(connection: socket.socket) -> bool:
    """Return whether the connection is still open. Closes it if not."""
    try:
        if connection.recv(64, socket.MSG_DONTWAIT):
            return True
    except BlockingIOError:
        return True
    except OSError:
        pass
    connection.close()
    return False


def hold_connections(address: Address, count: int) -> None:
    """Keep `count` connections open, some with traffic, and open short ones in bursts."""
    connections: list[socket.socket] = []
    reported_ready = False
    while True:
        try:
            while len(connections) < count:
                connections += open_connections(address, min(BATCH_SIZE, count - len(connections)))
            if not reported_ready:
                report_ready()
                reported_ready = True
            for connection in open_connections(address, BATCH_SIZE // 2):
                connection.close()
            for connection in random.sample(connections, BATCH_SIZE):
                connection.send(b"any news?\n")
                connection.recv(64)
        except OSError:
            connections = [connection for connection in connections if is_open(connection)]
        time.sleep(RETRY_SECONDS)


# --- dial: more clients than an accept queue of 128 can hold, fewer than 4096 --------------------------------------

RESPONSE_TIMEOUT = 240.0  # seconds that a client waits for its answer; more than the longest queue takes
TICK_SECONDS = 0.05  # seconds between checks of the clients' deadlines
CONNECT_TIMEOUT = 1.0  # seconds; a free slot in the accept queue is taken within milliseconds
# A full queue also drops the last ACK of a handshake. Without a limit, that client would fail long after the fix.
UNACKNOWLEDGED_MS = 2000


@dataclass(slots=True)
class SimulatedClient:
    """One client. `deadline` (monotonic seconds) is its timeout, or the time of its next attempt if `sock` is None."""

    deadline: float
    sock: socket.socket | None = None
    connected: bool = False


def write_counts(served: int, failed: int) -> None:
    """Replace the file of counts atomically, if there is one."""
    if path := os.environ.get("COUNTS"):
        with open(f"{path}.new", "w") as file:
            file.write(f"{served} {failed}\n")
        os.replace(f"{path}.new", path)


def start_counts_writer(counts: dict[str, int]) -> None:
    """Keep the file of counts current. A write to a busy disk can take seconds, and must not pause the clients."""

    def write_repeatedly() -> None:
        while True:
            time.sleep(TICK_SECONDS)
            write_counts(**counts)

    write_counts(**counts)
    threading.Thread(target=write_repeatedly, daemon=True).start()


def dial_repeatedly(address: Address, count: int) -> None:
    """Simulate `count` clients forever. A request fails unless it connects in time and gets the status 200."""
    counts = {"served": 0, "failed": 0}
    start_counts_writer(counts)
    selector = selectors.DefaultSelector()
    clients = [SimulatedClient(time.monotonic() + random.random()) for _ in range(count)]  # noqa: S311 - timing jitter
    started = time.monotonic()
    reported_ready = False

    def finish_request(client: SimulatedClient, *, served: bool = False) -> None:
        counts["served" if served else "failed"] += 1
        if client.sock is not None:
            selector.unregister(client.sock)
            client.sock.close()
        client.sock = None
        client.connected = False
        client.deadline = time.monotonic() + random.uniform(0.1, 0.4)  # noqa: S311 - timing jitter

    def connect(client: SimulatedClient) -> None:
        client.sock = socket.socket()
        client.sock.setblocking(False)
        client.sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT, UNACKNOWLEDGED_MS)
        client.sock.connect_ex(address)
        client.deadline = time.monotonic() + CONNECT_TIMEOUT
        selector.register(client.sock, selectors.EVENT_WRITE, client)

    def handle_event(client: SimulatedClient, sock: socket.socket) -> None:
        if client.connected or sock.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR):
            answer = b""
            with contextlib.suppress(OSError):
                answer = sock.recv(4096)
            finish_request(client, served=answer.split()[1:2] == [b"200"])
            return
        client.connected = True
        client.deadline = time.monotonic() + RESPONSE_TIMEOUT
        with contextlib.suppress(OSError):
            sock.send(b"GET / HTTP/1.1\r\nHost: shop.example\r\n\r\n")
        selector.modify(sock, selectors.EVENT_READ, client)

    last_tick = started
    while True:
        for key, _ in selector.select(0.1):
            handle_event(key.data, key.data.sock)
        now = time.monotonic()
        if now < last_tick + TICK_SECONDS:  # each tick scans all clients, and events come by the hundred a second
            time.sleep(TICK_SECONDS / 4)
            continue
        last_tick = now
        for client in clients:
            if client.deadline < now:
                if client.sock is None:
                    connect(client)
                else:
                    finish_request(client)
        if (
            not reported_ready
            and now > started + 1.0
            and sum(client.connected for client in clients) >= min(count, 128)
        ):
            report_ready()
            reported_ready = True


# --- leak: clients that disconnect from a server that does not close its sockets -------------------------------------


def connect_and_close(address: Address) -> None:
    """Connect and close. The server's socket stays in CLOSE_WAIT until the server closes it."""
    socket.create_connection(address, timeout=TIMEOUT).close()


def connect_and_reset(address: Address) -> None:
    """Connect and reset. The server's socket disappears from all tables, but its file descriptor stays open."""
    peer = socket.create_connection(address, timeout=TIMEOUT)
    peer.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
    peer.close()


def leak_connections(address: Address, count: int, slow_count: int) -> None:
    """Close and reset `count` connections each at once, then `slow_count` each, one every two seconds.

    After that it stops, so that restarting the server solves the problem for good.
    """
    for number in range(count + slow_count):
        for method in (connect_and_close, connect_and_reset):
            while True:
                try:
                    method(address)
                    break
                except OSError:
                    time.sleep(RETRY_SECONDS)
        if number == count - 1:
            report_ready()
        if number < count:
            time.sleep(0.002)  # gives the server time to accept, so that its queue stays short
        else:
            time.sleep(2)
    while True:
        select.select([], [], [])


def main(kind: str, address: str, port: str, *numbers: str) -> None:
    """Simulate one kind of clients forever."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    _, hard_limit = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (min(8192, hard_limit), hard_limit))
    kinds: dict[str, Callable[..., None]] = {
        "hold": hold_connections,
        "dial": dial_repeatedly,
        "leak": leak_connections,
    }
    kinds[kind]((address, int(port)), *map(int, numbers))


if __name__ == "__main__":
    main(*sys.argv[1:])
