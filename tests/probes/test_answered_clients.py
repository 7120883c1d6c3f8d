"""On a real kernel, only a listener that has answered a request counts as having had a client."""

import subprocess
import sys

import pytest

from bot.core.visit.probe import Reading
from bot.probes import answered_clients

pytestmark = pytest.mark.needs("namespaces", "ip", "ss", "stdbuf")

HOST = r"""
import socket, subprocess, sys, time

def exchange(server, request, response):
    with socket.create_connection(("127.0.0.1", server.getsockname()[1])) as client:
        accepted = server.accept()[0]
        for sender, receiver, data in ((client, accepted, request), (accepted, client, response)):
            if data:
                sender.send(data)
                receiver.recv(99)
    accepted.close()

subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
busy, mute, tested, idle = (socket.create_server(("", port)) for port in (8001, 8002, 8003, 8004))
with subprocess.Popen(["sh", "-c", "flow_pid=0\n" + sys.argv[1]]) as probe:
    while probe.poll() is None:
        exchange(busy, b"GET /", b"200 OK")
        exchange(mute, b"GET /", b"")
        exchange(tested, b"", b"")
        time.sleep(0.05)
sys.exit(probe.returncode)
"""


def test_only_the_listener_that_answers_is_reported():
    command = ["unshare", "--net", sys.executable, "-c", HOST, answered_clients.PROBE.script]
    result = subprocess.run(command, capture_output=True, text=True, check=True, timeout=30)
    facts = answered_clients.parse([Reading(result.stdout)], {})
    assert ([client.local for client in facts.clients], result.stderr) == (["127.0.0.1:8001"], "")
