"""Incidents on servers that run under their packaged unit, with its default options.

test_backlog.py, test_leak_fixes.py and test_keepalived_routers.py do the same for the other incidents.
"""

import shutil
from collections.abc import Iterator

import pytest

from tests.machines.backlog_servers import Server, find_cause, read_backlog, start_stalling
from tests.machines.clients import clients
from tests.machines.controller import Netdiag
from tests.machines.guest import Guest
from tests.machines.leaking_server import approve
from tests.machines.machine import Machine
from tests.machines.network import SUBNET
from tests.machines.router_pair import CONFIG, DROP_VRRP, HAS_VIP, Pair, pair  # noqa: F401 - a fixture

VIP = f"{SUBNET}.201"
UNUSED_ADDRESS = f"{SUBNET}.250"
DIRECTOR_CONFIG = """
virtual_server {vip} 80 {{
    lb_algo rr
    lb_kind NAT
    protocol TCP
    real_server {address} 80 {{
    }}
}}
"""


def test_an_unmodified_nginx_gets_its_default_backlog(machine: Machine, netdiag: Netdiag) -> None:
    server = Server("true", "nginx.service", "nginx", range(511, 512), queue="-4t sport = :80")
    start_stalling(machine, server)
    with clients(machine, 80, rate=server.rate) as load:
        load.wait_for_failure()
        report = netdiag.diagnose(machine)
        assert find_cause(report)["evidence"].get("unit") == server.unit, str(find_cause(report))
        (fix,) = report["proposals"]
        assert netdiag.approve(fix["change"])["effect"] == "resolved"
        assert read_backlog(machine, server) in server.backlog
        assert set(load.measure(6).outcomes) == {"ok"}


def read_backup_findings(routers: Pair) -> dict[str, str]:
    assert not {"-D", "--log-detail"} & set(routers.backup.sh("ps -o args= -C keepalived").split())
    hosts = {host["host"]: host for host in routers.netdiag.json("run", "all", "vrrp")["hosts"]}
    return {host["id"]: host["summary"] for host in hosts[routers.backup.name]["findings"]}


def test_lost_adverts_are_not_blamed_on_restarts(pair: Pair) -> None:  # noqa: F811 - the fixture
    assert pair.stays_on(pair.master)
    for _ in range(3):
        pair.backup.sh(DROP_VRRP % "input")
        pair.backup.wait_until(HAS_VIP)
        pair.backup.sh("nft delete table inet test")
        pair.backup.wait_until(f"! {HAS_VIP}")
    findings = read_backup_findings(pair)
    assert "vrrp-adverts-late" in findings, findings
    assert "stopping and starting" not in " ".join(findings.values())


def test_restarts_of_the_master_are_not_blamed_on_the_network(pair: Pair) -> None:  # noqa: F811 - the fixture
    assert pair.stays_on(pair.master)
    for _ in range(3):
        pair.master.sh("systemctl stop keepalived")
        pair.backup.wait_until(HAS_VIP)
        pair.master.sh("systemctl start keepalived")
        pair.backup.wait_until(f"! {HAS_VIP}")
    findings = read_backup_findings(pair)
    assert "vrrp-flapping" in findings, findings
    assert "vrrp-adverts-late" not in findings


@pytest.fixture
def director(controller: Machine, release: str) -> Iterator[Machine]:
    if not shutil.which("linux.uml"):
        pytest.skip("this test needs the Debian package user-mode-linux")
    with Guest(controller.network, "web", release) as booted_machine:
        booted_machine.write(CONFIG, DIRECTOR_CONFIG.format(vip=VIP, address=booted_machine.address))
        booted_machine.sh(f"ip address add {VIP}/32 dev lo; systemctl start nginx keepalived")
        booted_machine.wait_until("ipvsadm -Sn | grep -q -- ' -r '")
        yield booted_machine


def test_a_stale_real_server_beside_keepaliveds_own_is_removed(controller: Machine, director: Machine) -> None:
    netdiag = Netdiag(controller)
    netdiag.add(director)
    configured_table = director.sh("ipvsadm -Sn")
    # Without the expected table, a dead real server is reported as not answering, since it may be meant to be there.
    expected = f'expect: {{ipvs: {{"{VIP}:80/tcp": ["{director.address}:80"]}}}}'
    controller.sh(f"cat >>{netdiag.directory}/inventory/hosts.yaml", stdin=expected + "\n")
    director.sh(f"ipvsadm -a -t {VIP}:80 -r {UNUSED_ADDRESS}:8000 -m")
    with clients(director, 80, address=VIP, rate=2, timeout=4, at_most=1500) as load:
        assert load.measure(6).failed
        report = netdiag.diagnose(director, "ipvs")
        assert find_cause(report)["id"] == "ipvs-stale-real-server"
        (fix,) = report["proposals"]
        result = approve(netdiag, fix["change"])
        assert result["state"] == "done", result
        assert set(load.measure(6).outcomes) == {"ok"}
    assert director.sh("ipvsadm -Sn") == configured_table
