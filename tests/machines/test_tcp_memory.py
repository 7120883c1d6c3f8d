"""A hung Redis exhausts TCP memory, with the packaged unit and the default tcp_mem.

The limit applies to a whole kernel, so this runs in a guest.
"""

import shutil
import subprocess
import sys
from collections.abc import Iterator

import pytest

from tests.machines.backlog_servers import SERVERS
from tests.machines.clients import clients
from tests.machines.controller import Netdiag
from tests.machines.guest import Guest
from tests.machines.leaking_server import approve
from tests.machines.machine import Machine

CLIENTS = r"""
import resource, socket, sys, time
resource.setrlimit(resource.RLIMIT_NOFILE, (4096, 4096))
connections = []
for _ in range(1200):
    connection = socket.create_connection((sys.argv[1], 8080), timeout=60)
    connection.sendall(b"PING\r\n")
    connection.recv(16)
    connections.append(connection)
print("connected", flush=True)
input()
for connection in connections:
    connection.send(b"ECHO " + b"x" * 50_000 + b"\r\n")
    time.sleep(0.01)  # a burst would overflow the guest's interface
print("sent", flush=True)
sys.stdin.read()
"""
"""Connects, sends one large request on each connection after a line of input, and exits at the end of input."""
USED_PAGES = "awk '/^TCP:/ { print $NF }' /proc/net/sockstat"


@pytest.fixture
def machine(controller: Machine, release: str) -> Iterator[Machine]:
    if not shutil.which("linux.uml"):
        pytest.skip("this test needs the Debian package user-mode-linux")
    with Guest(controller.network, "web", release) as guest:
        guest.sh(SERVERS["redis"].set_up)
        # On hostfs, every new file belongs to root, so Redis could not reopen its log and dump after a restart.
        for directory in ("/var/log/redis", "/var/lib/redis"):
            guest.sh(f"mount -t tmpfs tmpfs {directory}")
        guest.sh("systemctl start redis-server")
        yield guest


def test_the_server_that_exhausts_tcp_memory_is_named_and_restarted(machine: Machine, netdiag: Netdiag) -> None:
    limit = int(machine.sh("sysctl -n net.ipv4.tcp_mem").split()[2])
    command = [*machine.network.enter(), sys.executable, "-c", CLIENTS, machine.address]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as senders:
        assert senders.stdout.readline() == "connected\n"
        machine.sh("systemctl kill --signal=STOP redis-server")
        print(file=senders.stdin, flush=True)
        assert senders.stdout.readline() == "sent\n"
        machine.wait_until(f"[ $({USED_PAGES}) -ge {limit} ]")

        report = netdiag.diagnose(machine, "tcp-memory")
        findings = {finding["id"]: finding for finding in report["findings"]}
        assert "tcp-memory-exhausted" in findings, report
        assert findings["tcp-memory-exhausted"]["evidence"]["holders"].startswith("redis-server[")
        restart = [["systemctl", "restart", "redis-server.service"]]
        (fix,) = (proposal for proposal in report["proposals"] if proposal["commands"] == restart)
        with clients(machine, 8080, rate=2, **SERVERS["redis"].client):  # the senders never reconnect
            result = approve(netdiag, fix["change"])
        assert (result["state"], result["effect"]) == ("done", "resolved"), result
        assert int(machine.sh(USED_PAGES)) < limit / 2
    assert machine.sh("redis-cli -p 8080 ping") == "PONG"
