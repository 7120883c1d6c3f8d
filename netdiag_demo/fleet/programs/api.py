"""A busy and healthy server. It sends a greeting, echoes data, and closes a connection on "bye".

Usage: api.py PORT. The greeting tells a client that its connection was accepted, so that clients can keep the accept
queue short.
"""

import contextlib
import resource
import select
import signal
import socket
import sys

BACKLOG = 511
FD_LIMIT = 4096
POLL_SECONDS = 0.05  # seconds between two checks of the accept queue


def serve_clients(listener: socket.socket) -> None:
    """Accept connections, greet and echo forever."""
    poll = select.epoll()
    clients: dict[int, socket.socket] = {}
    while True:
        for descriptor, _ in poll.poll(POLL_SECONDS):
            try:
                data = clients[descriptor].recv(4096)
                if data:
                    clients[descriptor].send(data)
            except BlockingIOError:
                continue
            except OSError:
                data = b""
            if not data or data.startswith(b"bye"):
                clients.pop(descriptor).close()
        with contextlib.suppress(BlockingIOError):
            while True:
                client, _ = listener.accept()
                client.setblocking(False)
                clients[client.fileno()] = client
                poll.register(client, select.EPOLLIN)
                with contextlib.suppress(OSError):
                    client.send(b"hello\n")


def main(port: int) -> None:
    """Listen with a backlog and descriptors for all clients."""
    with open("/proc/self/comm", "w") as comm:  # without pathlib, the start takes a third less time
        comm.write("api")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    _, hard_limit = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (min(FD_LIMIT, hard_limit), hard_limit))
    listener = socket.socket()
    listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    listener.bind(("0.0.0.0", port))  # noqa: S104 - a server, in a network namespace of its own
    listener.listen(BACKLOG)
    listener.setblocking(False)
    serve_clients(listener)


if __name__ == "__main__":
    main(int(sys.argv[1]))
