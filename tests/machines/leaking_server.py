"""A server that leaks sockets, and the approval of its fix."""

from typing import Any

from tests.machines.controller import Netdiag
from tests.machines.machine import Machine

PORT = 9000
LEAKED_SOCKETS = 300
LEAKER = f"""
import signal, socket, sys, time
if sys.argv[1] == "ignore":
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
else:
    signal.signal(signal.SIGTERM, lambda *_: (time.sleep(int(sys.argv[1])), sys.exit()))
server, kept = socket.create_server(("", {PORT}), backlog=500), []
while True:
    kept.append(server.accept()[0])
"""
"""A server that never reads or closes a connection. Its argument is how many seconds it takes to stop, or "ignore"."""
CLOSING_CLIENTS = f"""
import socket
for _ in range({LEAKED_SOCKETS}):
    with socket.create_connection(("127.0.0.1", {PORT})) as client:
        client.sendall(bytes(20000))
"""

FIND_LEAKER = "pgrep -f '^[^ ]*python3 /opt/leaker.py'"


def start_leaking_server(machine: Machine, start: str) -> str:
    """Start the leaking server with this command, make it leak, and return its pid."""
    machine.write("/opt/leaker.py", LEAKER)
    machine.sh(start)
    machine.wait_until(f"nsenter -t $({FIND_LEAKER}) -n ss -ltn | grep :{PORT}")
    pid = machine.sh(FIND_LEAKER)
    machine.sh(f"nsenter -t {pid} -n python3 -", stdin=CLOSING_CLIENTS)
    return pid


def unmanaged_start_command(stop_behavior: str) -> str:
    return f"systemd-run --scope setsid -f python3 /opt/leaker.py {stop_behavior} </dev/null >/dev/null 2>&1"


def count_leaked(machine: Machine) -> int:
    return int(machine.sh("ss -Htn state close-wait | wc -l"))


def approve(netdiag: Netdiag, change: str) -> dict[str, Any]:
    result = netdiag.approve(change)
    return netdiag.approve(change, "carol") if result["state"] == "pending" else result


def propose_and_approve(netdiag: Netdiag, *args: str) -> dict[str, Any]:
    proposal_result = netdiag.cli("propose", "web", *args, "--reason=test")
    assert proposal_result.status == 0, proposal_result.text
    return approve(netdiag, netdiag.pending()[0]["change"])
