"""A server that starts as /run/replica.mode says, and a client that logs which servers do not answer.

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
MAX_ROUNDS = 10_000


def serve():
    mode = Path("/run/replica.mode").read_text().strip()
    if mode == "never-listens":
        signal.pause()
    if mode == "listens-late":
        time.sleep(SLOW_START_SECONDS)
    signal.signal(signal.SIGHUP, move_to_new_process)
    with socket.create_server(("127.0.0.1" if mode == "only-loopback" else "", PORT), backlog=512) as listener:
        if mode == "never-accepts":
            signal.pause()
        if mode in ("accepts-late", "exits"):
            time.sleep(SLOW_START_SECONDS)
        while mode != "exits":
            with suppress(OSError), listener.accept()[0] as client:
                client.sendall(b"served")


def move_to_new_process(*_signal):
    """Reload as HAProxy does without a master process."""
    if pid := os.fork():
        Path("/run/replica.new").write_text(f"{pid}\n")
        Path("/run/replica.new").replace("/run/replica.pid")
        os._exit(0)


def is_served(address):
    try:
        with socket.create_connection((address, PORT), timeout=2) as connection, connection.makefile() as response:
            return response.read() == "served"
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
