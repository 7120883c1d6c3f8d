"""A host with random processes and sockets. It runs as process 1 of new namespaces, until its input ends.

python generated_host.py SEED CONTAINERS [TOOL=REPLACEMENT…]
"""

import ctypes
import os
import random
import shutil
import signal
import socket
import struct
import subprocess
import sys
import time
from collections.abc import Callable

from tests.support.namespaces import enter_network, unshare_network

PR_SET_NAME = 15
NAMES = (b"worker", b"two words", b"a\n) S 1 1 1 ", b"sshd", b"holds 1 2 3")
libc = ctypes.CDLL(None)


def connect(server: socket.socket) -> socket.socket:
    return socket.create_connection(server.getsockname()[:2])


def listen(rng: random.Random, backlog: int) -> socket.socket:
    family, address = rng.choice([(socket.AF_INET, "127.0.0.1"), (socket.AF_INET6, "::1")])
    return socket.create_server((address, 0), family=family, backlog=backlog)


def open_queue(rng: random.Random) -> list[socket.socket]:
    """A listener whose queue is empty, full or in between, without any drop."""
    backlog = rng.choice([0, 1, 10, 128])
    server = listen(rng, backlog)
    return [server, *(connect(server) for _ in range(rng.choice([0, min(backlog, 3), backlog + 1])))]


def open_sockets(rng: random.Random) -> list[object]:
    held: list[object] = []
    with listen(rng, 5) as server:
        for _ in range(rng.choice([0, 1, 7, 40, 120])):
            client, (accepted, _) = connect(server), server.accept()
            held.append(accepted)
            match rng.choice(["established", "close_wait", "reset"]):
                case "established":
                    held.append(client)
                case "close_wait":
                    client.close()
                case "reset":
                    client.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
                    client.close()
    for _ in range(rng.randrange(3)):
        datagrams = socket.socket(type=socket.SOCK_DGRAM)
        datagrams.bind(("127.0.0.1", 0))
        held += [*socket.socketpair(), datagrams, datagrams.dup(), *open_queue(rng)]
    held.append(libc.memfd_create(b"\n/proc/1/fd" + b" " * 22 + b"socket:[1]", 0))
    return held


def start(prepare: Callable[[], object]) -> None:
    """Start a process that keeps what `prepare` returns, and wait until it is ready."""
    ready, signal_ready = os.pipe()
    if os.fork() == 0:
        _held = prepare()
        os.write(signal_ready, b".")
        time.sleep(600)
    os.close(signal_ready)
    assert os.read(ready, 1)
    os.close(ready)


def start_worker(rng: random.Random) -> None:
    seed = rng.random()

    def prepare() -> object:
        own_rng = random.Random(seed)
        libc.prctl(PR_SET_NAME, own_rng.choice(NAMES), 0, 0, 0)
        if own_rng.random() < 0.3:
            os.setsid()
        return open_sockets(own_rng)

    start(prepare)


def start_server(rng: random.Random, workers: int, *, in_container: bool) -> None:
    """A listener that forked workers inherit."""
    own_rng = random.Random(rng.random())

    def prepare() -> object:
        if in_container:
            unshare_network()
        held = open_queue(own_rng)
        for _ in range(workers):
            start_worker(own_rng)
        return held

    start(prepare)


def open_queue_in_empty_namespace(rng: random.Random) -> object:
    """Only the mount keeps this namespace reachable, as with HAProxy's `namespace` option."""
    with enter_network("/run/netns/empty"):
        return open_queue(rng)


def main() -> None:
    seed, container_count, *replacements = sys.argv[1:]
    rng = random.Random(seed)
    setup = "mount -t tmpfs -o mode=755 tmpfs /run; ip link set lo up; ip netns add empty; ip -n empty link set lo up"
    subprocess.run(["sh", "-ec", setup], check=True)
    start(lambda: open_queue_in_empty_namespace(rng))
    start_server(rng, 4, in_container=False)
    for number in range(int(container_count)):
        start_server(rng, rng.randrange(3) if number < 5 else 0, in_container=True)
    for tool, replacement in (pair.split("=") for pair in replacements):
        subprocess.run(["mount", "--bind", str(shutil.which(replacement)), str(shutil.which(tool))], check=True)
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)  # reaps the orphans of a visit
    print("ready", flush=True)
    sys.stdin.read()


if __name__ == "__main__":
    main()
