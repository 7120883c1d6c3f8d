"""A listener that dropped connections has an owner, even in a sample in which its queue is empty."""

import subprocess
import sys

import pytest

from bot.core.visit.output import parse_output
from bot.core.visit.program import compose_program, with_dependencies
from bot.probes import catalog
from tests.probes.live import NONCE, UNSHARE

pytestmark = pytest.mark.needs("root")

SERVER = """
import socket, subprocess, sys, time
subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
server = socket.create_server(("127.0.0.1", 8080), backlog=1)
clients = [socket.socket() for _ in range(6)]
for client in clients:
    client.setblocking(False)
    client.connect_ex(server.getsockname())
time.sleep(0.3)
for client in clients:
    client.close()
server.settimeout(0.3)
try:
    while True:
        server.accept()[0].close()
except TimeoutError:
    print("ready", flush=True)
    time.sleep(60)
"""
HOST_PROGRAM = """
import subprocess, sys
server = subprocess.Popen(["unshare", "-n", sys.executable, "-c", sys.argv[1]], stdout=subprocess.PIPE)
server.stdout.readline()
subprocess.run(["sh"], check=True)
"""


def test_a_bursty_queue_has_its_owner_while_it_is_empty() -> None:
    probes = with_dependencies(["listen_queues"], catalog())
    program = compose_program(probes, nonce=NONCE, window=0.1)
    argv = [*UNSHARE, sys.executable, "-c", HOST_PROGRAM, SERVER]
    result = subprocess.run(argv, input=program.encode(), capture_output=True, timeout=60, check=True)
    (facts, *_) = parse_output(result.stdout, probes, nonce=NONCE, root=True)["listen_queues"]
    (listener,) = facts.listeners
    assert listener.recv_q == 0
    assert listener.drops
    assert listener.process.startswith("python")
