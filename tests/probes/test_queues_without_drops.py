"""A queue is found in a container that has never dropped a connection, however many listeners it has."""

import subprocess
import sys

import pytest

from bot.core.visit.output import parse_output
from bot.core.visit.program import compose_program, with_dependencies
from bot.probes import catalog
from tests.probes.live import NONCE, UNSHARE
from tests.shells import EACH_SHELL

pytestmark = pytest.mark.needs("namespaces", "ss")

HOST_PROGRAM = """
import ctypes, os, socket, subprocess, sys, time
ready, tell = os.pipe()
QUEUES = [("127.0.0.1", [13]), ("::1", [14]), ("127.0.0.1", [15, 0, 0]), ("127.0.0.1", [0, 0, 16]), ("::1", [0])]
for address, queues in QUEUES:
    if os.fork() == 0:
        ctypes.CDLL(None).unshare(0x40000000)
        subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
        family, kept = socket.AF_INET6 if ":" in address else socket.AF_INET, []
        for port, waiting in enumerate(queues, 80):
            server = socket.create_server((address, port), family=family)
            kept += [server, *((socket.create_connection((address, port)), server.accept()) for _ in range(20))]
            kept += [socket.create_connection((address, port)) for _ in range(waiting)]
        os.write(tell, b".")
        time.sleep(60)
    os.read(ready, 1)
subprocess.run(sys.argv[1:], check=True)
"""


@pytest.mark.parametrize("shell", EACH_SHELL)
def test_only_the_namespaces_with_a_queue_are_entered(shell: tuple[str, ...]) -> None:
    probes = with_dependencies(["listen_queues"], catalog())
    program = compose_program(probes, nonce=NONCE, window=0.2).encode()
    argv = [*UNSHARE, sys.executable, "-c", HOST_PROGRAM, *shell]
    result = subprocess.run(argv, input=program, capture_output=True, timeout=100, check=True)
    listeners = parse_output(result.stdout, probes, nonce=NONCE, root=True)["listen_queues"][0].listeners
    assert sorted(listener.recv_q for listener in listeners) == [0, 0, 0, 0, 13, 14, 15, 16]
