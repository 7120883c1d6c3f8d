"""An HTTP server that starts as /run/replica.mode says, and a client that logs which servers do not answer.

replica_service.py serve | watch ADDRESS...
"""

import os
import signal
import socket
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

PORT = 7002
SLOW_START_SECONDS = 5
CRASH_SECONDS = 12
MAX_ROUNDS = 10_000


def serve():
    mode = Path("/run/replica.mode").read_text().strip()
    if mode == "never-listens":
        signal.pause()
    if mode == "listens-late":
        time.sleep(SLOW_START_SECONDS)
    signal.signal(signal.SIGHUP, move_to_new_process)
    signal.signal(signal.SIGALRM, crash)
    with socket.create_server(("127.0.0.1" if mode == "only-loopback" else "", PORT), backlog=512) as listener:
        if mode == "never-accepts":
            signal.pause()
        if mode in ("accepts-late", "exits"):
            time.sleep(SLOW_START_SECONDS)
        warm_at = time.monotonic() + (SLOW_START_SECONDS if mode == "warms-up" else 0)
        while mode != "exits":
            with suppress(OSError), listener.accept()[0] as client:
                client.settimeout(1)
                if client.recv(4096):
                    status = 500 if mode == "answers-500" else 503 if time.monotonic() < warm_at else 200
                    client.sendall(f"HTTP/1.0 {status} X\r\nContent-Length: 0\r\n\r\n".encode())


def move_to_new_process(*_signal):
    """Reload as HAProxy does without a master process."""
    if pid := os.fork():
        Path("/run/replica.new").write_text(f"{pid}\n")
        Path("/run/replica.new").replace("/run/replica.pid")
        os._exit(0)


def crash(*_signal):
    """Start a crash loop, in which a supervisor replaces the process at once."""
    move_to_new_process()
    signal.alarm(CRASH_SECONDS)


def is_served(address):
    try:
        with socket.create_connection((address, PORT), timeout=2) as connection, connection.makefile() as response:
            connection.sendall(b"GET / HTTP/1.0\r\n\r\n")
            return response.read().startswith("HTTP/1.0 200")
    except OSError:
        return False


def watch(addresses):
    """Print a line for each round, with a 1 or a 0 for each server."""
    with ThreadPoolExecutor() as pool:
        for _ in range(MAX_ROUNDS):
            print("".join(str(int(result)) for result in pool.map(is_served, addresses)), flush=True)
            time.sleep(0.2)


if __name__ == "__main__":
    if sys.argv[1] == "serve":
        serve()
    else:
        watch(sys.argv[2:])
