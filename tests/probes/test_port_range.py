"""`failing_flows` tells servers from clients by the namespace's own ephemeral port range."""

import shlex
import subprocess
import sys

import pytest

from bot.core.ephemeral_ports import PORT_RANGE_KEY
from bot.core.visit.output import parse_output
from bot.core.visit.probe import Reading
from bot.core.visit.program import compose_program, with_dependencies
from bot.probes import catalog, failing_flows
from bot.probes.failing_flows.facts import FailingFlowsFacts
from bot.probes.netns import Namespace, NetnsFacts
from bot.probes.sysctl_net import SysctlFacts
from tests.probes.live import UNSHARE

DEFAULT = "32768 60999"
WIDE = "1024 65535"
HIGH = "49152 65535"
HOST = Namespace(
    id="1", host=True, pid=1, start_time=1, process="init", processes=9, container="", container_runtime="", pod="",
    unit="", label="host",
)  # fmt: skip
TRAFFIC = """
import socket, subprocess, sys, threading, time
servers = [socket.create_server(("127.0.0.1", port)) for port in (5432, 7433, 40001)]
clients = [socket.create_connection(server.getsockname()) for server in servers]
def send(source_port, port):
    sender = socket.socket(type=socket.SOCK_DGRAM)
    sender.bind(("127.0.0.2", source_port))
    for _ in range(600):
        sender.sendto(b"x", ("127.0.0.1", port))
        time.sleep(0.1)
for ports in (50001, 7125), (50002, 40125), (53, 21053):
    threading.Thread(target=send, args=ports, daemon=True).start()
subprocess.run("sh")
"""


def parse(line: str, port_range: str) -> FailingFlowsFacts:
    other_facts = {
        "netns": NetnsFacts(namespaces={"1": HOST}, pinned=[]),
        "sysctl_net": SysctlFacts(namespaces={"1": {PORT_RANGE_KEY: port_range}}),
    }
    return failing_flows.parse([Reading(f"read 1\n{line}\n")], other_facts)


@pytest.mark.parametrize(
    ("port_range", "local_port", "peer_port", "is_server"),
    [
        (DEFAULT, 41_234, 7433, True),
        (DEFAULT, 41_234, 40_001, False),
        (DEFAULT, 801, 2049, True),
        (DEFAULT, 8080, 41_234, False),
        (DEFAULT, 8080, 63_001, False),
        (WIDE, 1500, 5432, True),
        (WIDE, 1500, 7433, True),
        (WIDE, 8080, 21_234, False),
        (HIGH, 51_234, 40_001, True),
        (HIGH, 8123, 40_001, False),
    ],
)
def test_a_peer_is_remembered_only_if_it_is_a_server(port_range, local_port, peer_port, is_server):
    facts = parse(f"uses 0900000A:{peer_port:04X} {local_port:04X}", port_range)
    assert facts.working == ([f"10.0.0.9 {peer_port}"] if is_server else [])


@pytest.mark.parametrize(
    ("port_range", "source_port", "port", "is_server"),
    [
        (DEFAULT, 41_234, 7125, True),
        (DEFAULT, 53, 41_234, False),
        (WIDE, 41_234, 7125, True),
        (WIDE, 2345, 7125, True),
        (WIDE, 514, 5140, True),
        (WIDE, 53, 21_053, False),
        (WIDE, 8125, 21_053, False),
        (HIGH, 51_234, 40_125, True),
    ],
)
def test_late_replies_to_a_closed_udp_port_are_not_refused_clients(port_range, source_port, port, is_server):
    facts = parse(f"stray 1 10.0.0.9 {source_port} 10.0.0.1 {port} 8", port_range)
    assert [flow.port for flow in facts.flows] == ([port] if is_server else [])


def test_the_rows_of_an_earlier_gate_still_count():
    facts = parse("uses 0900000A:1D09\nheard 1 closed 17 10.0.0.9 7125 10.0.0.1 - 8", WIDE)
    assert (facts.working, [flow.port for flow in facts.flows]) == (["10.0.0.9 7433"], [7125])


@pytest.mark.needs("namespaces", "ss", "ip")
@pytest.mark.parametrize(
    ("port_range", "servers", "closed_ports"),
    [(WIDE, {5432, 7433}, {7125}), (HIGH, {5432, 7433, 40_001}, {7125, 21_053, 40_125})],
)
def test_a_real_namespace_is_judged_by_its_range(port_range, servers, closed_ports):
    probes = with_dependencies(["failing_flows", "sysctl_net"], catalog())
    nonce = "0123456789abcdefghij"
    setup = f"ip link set lo up; echo {port_range} >/proc/sys/net/ipv4/ip_local_port_range"
    argv = [*UNSHARE, "sh", "-ec", f"{setup}; exec {shlex.join([sys.executable, '-c', TRAFFIC])}"]
    program = compose_program(probes, nonce=nonce, window=1.5)
    output = subprocess.run(argv, input=program.encode(), capture_output=True, timeout=60, check=True).stdout
    facts = parse_output(output, probes, nonce=nonce, root=True)["failing_flows"][-1]
    assert set(facts.working) == {f"127.0.0.1 {port}" for port in servers}
    assert {flow.port for flow in facts.flows if flow.protocol == "udp"} == closed_ports
