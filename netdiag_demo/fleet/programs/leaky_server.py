"""A server with leaks: it accepts connections but never reads from or closes them.

Usage: leaky_server.py NAME PORT DESCRIPTORS BACKLOG [ADDRESS]. Received data stays in the kernel's memory. If a client
closes its connection, the socket stays in CLOSE_WAIT. If a client resets it, a descriptor stays whose socket is in none
of the kernel's tables. When no descriptors are left, the server waits.
"""

import contextlib
import resource
import signal
import socket
import sys
import time

RETRY_SECONDS = 0.5


def main(name: str, port: int, descriptors: int, backlog: int, address: str = "0.0.0.0") -> None:  # noqa: S104 - in its own namespace
    """Collect sockets in a process called `name`, up to `descriptors`."""
    with open("/proc/self/comm", "w") as comm:  # without pathlib, the start takes a third less time
        comm.write(name)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    _, hard_limit = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (min(descriptors, hard_limit), hard_limit))
    listener = socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET)
    listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    listener.bind((address, port))
    listener.listen(backlog)
    leaked_sockets = []
    while True:
        with contextlib.suppress(OSError):
            leaked_sockets.append(listener.accept()[0])
            continue
        time.sleep(RETRY_SECONDS)


if __name__ == "__main__":
    name, port, descriptors, backlog, *address = sys.argv[1:]
    main(name, int(port), int(descriptors), int(backlog), *address)
