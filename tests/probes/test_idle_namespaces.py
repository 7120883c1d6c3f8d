"""The last sample skips a namespace only if nothing happened in it, and its facts stay the same as if it was read."""

import json
import os
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

import pytest

from bot.core.visit.file_reads import AWK_LIBRARY
from bot.core.visit.output import parse_output, split_sections
from bot.core.visit.program import compose_program, with_dependencies
from bot.probes import catalog
from bot.probes._shared.text import split_idle
from tests.probes.live import NONCE, UNSHARE
from tests.shells import EACH_AWK, EACH_SHELL

pytestmark = pytest.mark.needs("namespaces", "ss")

HOST_PROGRAM = """
import contextlib, ctypes, json, os, socket, subprocess, sys, time
kept = []
def send(family, address):
    with socket.socket(family, socket.SOCK_DGRAM) as one, contextlib.suppress(OSError):
        one.sendto(b".", (address, 9))
def configure_ipv6():
    subprocess.run("ip link add eth0 up type veth peer name peer; ip link set peer up", shell=True, check=True)
    kept.extend([*socket.socketpair(), socket.socket(socket.AF_INET, socket.SOCK_DGRAM)])
    kept[-1].bind(("127.0.0.1", 0))
def join_group():
    configure_ipv6()
    subprocess.run("ip address add fe80::1/64 dev eth0 nodad", shell=True, check=True)
    kept.append(socket.socket(socket.AF_INET6, socket.SOCK_DGRAM))
    kept[-1].bind(("::", 9))
SETUPS = {"autoconfiguration": configure_ipv6, "IPv6 multicast": join_group}
STEPS = {
    "idle": lambda: None,
    "autoconfiguration": lambda: None,
    "IPv6 multicast": lambda: kept[-1].sendto(b".", ("ff02::1", 9, 0, socket.if_nametoindex("eth0"))),
    "IPv4": lambda: send(socket.AF_INET, "127.0.0.1"),
    "IPv6": lambda: send(socket.AF_INET6, "::1"),
    "no IPv4 route": lambda: send(socket.AF_INET, "198.51.100.1"),
    "no IPv6 route": lambda: send(socket.AF_INET6, "2001:db8::1"),
    "sockets": lambda: kept.append(socket.socket()),
}
ready, tell = os.pipe()
spaces = {}
for name, step in STEPS.items():
    if os.fork() == 0:
        ctypes.CDLL(None).unshare(0x40000000)
        subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
        server = socket.create_server(("127.0.0.1", 0))
        kept += [socket.create_connection(server.getsockname()), server.accept()]
        SETUPS.get(name, lambda: None)()
        step()
        os.write(tell, str(os.stat("/proc/self/ns/net").st_ino).encode())
        for _ in range(900):
            step()
            time.sleep(0.1)
        os._exit(0)
    spaces[name] = os.read(ready, 100).decode()
done = subprocess.run(sys.argv[1:], capture_output=True, text=True)
print(json.dumps([spaces, done.stdout]))
"""


@pytest.mark.parametrize("shell", EACH_SHELL)
def test_only_a_namespace_without_packets_or_new_sockets_is_skipped(shell: Sequence[str]) -> None:
    probes = with_dependencies(["tcp_ext", "sockstat", "kernel_tables"], catalog())
    program = compose_program(probes, nonce=NONCE, window=2)
    argv = [*UNSHARE, sys.executable, "-c", HOST_PROGRAM, *shell]
    result = subprocess.run(argv, input=program, capture_output=True, text=True, timeout=100, check=True)
    netns_by_scenario, stdout = json.loads(result.stdout)

    last_reading = split_sections(stdout.encode(), probes, nonce=NONCE).readings["tcp_ext"][3]
    assert set(split_idle(last_reading.text)[1]) == {netns_by_scenario["idle"], netns_by_scenario["autoconfiguration"]}
    outcomes = parse_output(stdout.encode(), probes, nonce=NONCE, root=True)
    counters, sockets = (outcomes[name][-1].namespaces for name in ("tcp_ext", "sockstat"))
    idle_counters = counters[netns_by_scenario["idle"]]
    assert (idle_counters.value["PassiveOpens"], idle_counters.delta["PassiveOpens"]) == (1, 0)
    assert (sockets[netns_by_scenario["idle"]].tcp_inuse, sockets[netns_by_scenario["idle"]].adrift) == (3, 0)
    assert (
        sockets[netns_by_scenario["autoconfiguration"]].listed,
        sockets[netns_by_scenario["autoconfiguration"]].adrift,
    ) == (6, 0)
    assert counters[netns_by_scenario["no IPv6 route"]].delta["Ip6OutNoRoutes"] > 0
    assert sockets[netns_by_scenario["sockets"]].used_grown > 0
    assert sockets[netns_by_scenario["sockets"]].adrift > 0
    conntrack_by_netns = outcomes["kernel_tables"][-1].conntrack
    assert (netns_by_scenario["idle"] in conntrack_by_netns) == Path("/proc/net/stat/nf_conntrack").exists()


AUTOCONFIGURED = {"Ip6OutRequests": 7, "Ip6OutMcastPkts": 7}
IPV6_IN_USE = {"Ip6OutRequests": 9, "Ip6OutMcastPkts": 7}
WINDOWS = {
    "more autoconfiguration": (AUTOCONFIGURED, {"Ip6OutRequests": 8, "Ip6OutMcastPkts": 8}, True),
    "the first TCP over IPv6": (AUTOCONFIGURED, IPV6_IN_USE | {"OutSegs": 2}, False),
    "no more IPv6": (IPV6_IN_USE, IPV6_IN_USE, True),
    "more IPv6": (IPV6_IN_USE, IPV6_IN_USE | {"Ip6OutRequests": 10}, False),
}


@pytest.mark.parametrize("awk", EACH_AWK)
@pytest.mark.parametrize(("first", "last", "idle"), WINDOWS.values(), ids=WINDOWS.keys())
def test_ipv6_counts_as_activity_once_it_is_in_use(awk, first, last, idle, tmp_path):
    def sample(number, counters, activity, expression):
        (tmp_path / "snmp").write_text(f"Ip: InReceives\nIp: 0\nTcp: OutSegs\nTcp: {counters.get('OutSegs', 0)}\n")
        (tmp_path / "snmp6").write_text("".join(f"{name:32}\t{value}\n" for name, value in counters.items()))
        program = AWK_LIBRARY.replace('"/proc/" PID[i] "/net/" name', f'"{tmp_path}/" name')
        program += f"END {{ start(); is_idle(2); print {expression} }}"
        env = {**os.environ, "NETNS": "1 1 1 2 2 1", "SAMPLE": str(number), "ACTIVITY": activity}
        return subprocess.run([*awk, program], input="", env=env, capture_output=True, text=True, check=True)

    activity = sample(1, first, "", "ACTIVITY").stdout
    assert sample(3, last, activity, "is_idle(2)").stdout == f"{idle:d}\n"
