"""A server that stalls: it requests a long accept queue, and takes what waits there only now and then.

Usage: shop.py PORT PER_SECOND [PAUSE]. It serves that many clients per second; with PAUSE all of them at once, after
so many seconds. Tests use it as a server that is too slow for any queue.
"""

import signal
import socket
import sys
import time
from collections import deque
from types import FrameType

BACKLOG = 4096  # the requested queue length; net.core.somaxconn of the namespace limits it
CLOSE_TIMEOUT = 2.0  # seconds that a served client has to close the connection first
POLL_SECONDS = 0.05  # seconds between two checks of the served clients
HTTP_RESPONSE = b"HTTP/1.0 200 OK\r\nContent-Length: 5\r\n\r\nsold\n"


class SlowServer:
    """The listener, and the served clients that have not disconnected yet, with the time to close each connection."""

    def __init__(self, port: int) -> None:
        self.port = port
        self.listener = self.listen()
        self.served_clients: deque[tuple[float, socket.socket]] = deque()

    def listen(self) -> socket.socket:
        """Open a listener. Its queue is as long as the namespace currently allows."""
        listener = socket.socket()
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        listener.bind(("0.0.0.0", self.port))  # noqa: S104 - a server, in a network namespace of its own
        listener.listen(BACKLOG)
        listener.setblocking(False)
        return listener

    def serve(self, limit: int) -> None:
        """Answer the clients that wait, at most this many."""
        for _ in range(limit):
            try:
                client, _ = self.listener.accept()
                client.setblocking(False)
                self.served_clients.append((time.monotonic() + CLOSE_TIMEOUT, client))
                client.send(HTTP_RESPONSE)
            except BlockingIOError:
                return  # no client is waiting
            except OSError:
                pass  # it has disconnected

    def close_finished(self) -> None:
        """Close finished connections."""
        while self.served_clients:
            deadline, client = self.served_clients[0]
            if deadline >= time.monotonic() and not has_disconnected(client):
                break
            self.served_clients.popleft()
            client.close()

    def on_hangup(self, _signal: int, _frame: FrameType | None) -> None:
        """Ignore SIGHUP. Like a real server on reload, it keeps its listener and that listener's backlog."""


def has_disconnected(client: socket.socket) -> bool:
    """Return whether the client has disconnected."""
    try:
        while client.recv(4096):
            pass
    except BlockingIOError:
        return False
    except OSError:
        return True
    return True


def main(port: int, per_second: float, pause: float = 0.0) -> None:
    """Serve clients forever."""
    with open("/proc/self/comm", "w") as comm:  # without pathlib, the start takes a third less time
        comm.write("shop")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    shop = SlowServer(port)
    signal.signal(signal.SIGHUP, shop.on_hangup)
    pause = pause or 1 / per_second
    next_batch_at = time.monotonic() + pause
    while True:
        shop.close_finished()
        if time.monotonic() >= next_batch_at:
            shop.serve(max(1, round(per_second * pause)))
            next_batch_at = time.monotonic() + pause
        time.sleep(min(POLL_SECONDS, max(0.0, next_batch_at - time.monotonic())))


if __name__ == "__main__":
    main(int(sys.argv[1]), float(sys.argv[2]), *map(float, sys.argv[3:]))
