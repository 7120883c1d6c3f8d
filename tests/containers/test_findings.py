"""Faults are named by container, and their advice restores service when it is followed literally."""

import pytest

from tests.containers.advice import Report, find_step, only_cause, quoted_code
from tests.containers.engine import WORKLOAD, Engine
from tests.containers.site import API_HOSTNAME, only
from tests.machines.clients import clients
from tests.machines.controller import Netdiag
from tests.machines.network import DNS_SERVER
from tests.support.waiting import wait_until

BRIDGES = {"docker": "docker0", "podman": "podman0"}
DROP_FORWARDED = (
    "nft 'add table inet filter; add chain inet filter forward { type filter hook forward priority 0; policy drop; }'"
)


def diagnose_under_load(engine: Engine, netdiag: Netdiag, *playbooks: str) -> Report:
    """Clients on another host try the published port 8080, and none is served."""
    with clients(engine.machine, 8080, rate=5, timeout=3) as load:
        assert not load.measure(1).ok
        return only_cause(netdiag.diagnose(engine.machine, *playbooks))


def wait_until_served(engine: Engine) -> None:
    with clients(engine.machine, 8080, rate=10, timeout=3) as load:
        wait_until(lambda: not load.measure(1).failed, "the clients to be served", seconds=30)


@only("docker", "podman")
@pytest.mark.parametrize("fault", ["address flush dev {}", "link set {} down", "link delete {}"])
def test_a_broken_bridge_is_repaired_as_advised(engine: Engine, netdiag: Netdiag, fault: str) -> None:
    engine.start("worker", f"get {DNS_SERVER} 80")
    engine.wait_for_requests("worker", "ok")
    engine.machine.sh(f"ip {fault.format(BRIDGES[engine.kind])}")
    engine.wait_for_requests("worker", "failed")
    finding = only_cause(netdiag.diagnose(engine.machine))
    assert (finding["id"], finding["harm"]) == ("container-bridge-broken", "worker cannot reach other networks")
    engine.sh(finding["by_hand"][0]["run"])
    engine.wait_for_requests("worker", "ok")


@only("docker", "podman")
def test_rules_that_a_firewall_reload_deleted_are_restored_as_advised(engine: Engine, netdiag: Netdiag) -> None:
    engine.start("web", "serve 80", "-p 8080:80")
    engine.start("worker", f"get {DNS_SERVER} 80")
    engine.machine.sh("nft flush ruleset")
    findings = netdiag.diagnose(engine.machine, "containers")["findings"]
    assert [(finding["id"], finding["scope"]["container"]) for finding in findings] == [
        ("published-port-without-rule", "web")
    ]
    engine.sh(findings[0]["by_hand"][0]["run"])
    wait_until_served(engine)
    engine.wait_for_requests("worker", "ok")
    assert netdiag.diagnose(engine.machine, "containers")["status"] == "ok"


@only("docker")
@pytest.mark.parametrize(
    "turn_off",
    [
        """echo '{"iptables": false}' >/etc/docker/daemon.json""",
        "echo DOCKER_OPTS=--iptables=false >>/etc/default/docker",
    ],
    ids=["daemon.json", "option"],
)
def test_an_engine_that_writes_no_rules_is_healthy(engine: Engine, netdiag: Netdiag, turn_off: str) -> None:
    engine.machine.sh(f"{turn_off}; systemctl stop docker; nft flush ruleset; systemctl start docker")
    engine.start("web", "serve 80", "-p 8080:80")
    wait_until_served(engine)
    assert "DNAT" not in engine.machine.sh("iptables-save")
    report = netdiag.diagnose(engine.machine, "containers")
    assert (report["status"], report["findings"]) == ("ok", [])


def test_a_wrong_target_port_is_corrected_as_advised(engine: Engine, netdiag: Netdiag) -> None:
    engine.start("logspout", "serve 8000", "-p 8080:80")
    engine.wait_for_listener("logspout", 8000)
    finding = diagnose_under_load(engine, netdiag)
    assert finding["id"] == "published-port-closed"
    engine.start("logspout", "serve 8000", quoted_code(find_step(finding, f"Recreate {engine.label('logspout')}")))
    wait_until_served(engine)


@only("docker")
def test_a_wrong_target_port_of_a_compose_service_is_corrected_as_advised(engine: Engine, netdiag: Netdiag) -> None:
    engine.compose("logs", {"spout": {"command": f"{WORKLOAD} serve 8000", "ports": ["8080:80"]}})
    engine.wait_for_listener("logs-spout-1", 8000)
    engine.machine.sh(f"systemd-run {WORKLOAD} get 127.0.0.1 8080")  # through docker-proxy
    finding = diagnose_under_load(engine, netdiag)
    engine.follow_compose_step(find_step(finding, "Compose service spout"))
    wait_until_served(engine)


@only("docker")
def test_a_server_that_is_bound_to_loopback_is_named(engine: Engine, netdiag: Netdiag) -> None:
    engine.start("web", "serve 80 127.0.0.1", "-p 8080:80")
    engine.wait_for_listener("web", 80)
    assert "of web, which is listening there only on loopback" in diagnose_under_load(engine, netdiag)["summary"]


@pytest.mark.parametrize(
    ("engine", "firewall"),
    [
        pytest.param("podman", "ufw allow 22/tcp; ufw allow 8080/tcp; ufw --force enable", id="podman-ufw"),
        pytest.param("podman", "systemctl start docker; iptables -P FORWARD DROP", id="podman-next to Docker"),
        pytest.param("podman", "iptables -P FORWARD DROP", id="podman-iptables"),
        pytest.param("docker", DROP_FORWARDED, id="docker-nftables"),
        pytest.param("docker", "iptables -F FORWARD", id="docker-flushed"),
    ],
    indirect=["engine"],
)
def test_a_port_that_forward_drops_is_opened_as_advised(engine: Engine, netdiag: Netdiag, firewall: str) -> None:
    engine.start("shop", "serve 80", "-p 8080:80")
    engine.machine.sh(firewall)
    finding = diagnose_under_load(engine, netdiag, "packet-filter")
    assert (finding["id"], finding["harm"]) == ("forwarded-port-filtered", "clients cannot connect to shop:80")
    engine.sh(finding["by_hand"][0]["run"])
    wait_until_served(engine)

    engine.cli("stop shop")
    engine.start("squatter", "serve 80")  # so that the server gets another address
    engine.cli("start shop")
    wait_until_served(engine)


@only("docker")
def test_a_fallback_dns_server_is_replaced_as_advised(engine: Engine, netdiag: Netdiag) -> None:
    """The gateway has no route out, so the queries to Google's addresses end there."""
    engine.machine.sh(f"""
        echo server={DNS_SERVER} >/etc/dnsmasq.conf
        systemd-run -u dnsmasq dnsmasq -k --no-resolv --listen-address=127.0.0.1 --bind-interfaces
        echo nameserver 127.0.0.1 >/etc/resolv.conf
    """)
    engine.start("worker", f"get {API_HOSTNAME} 80")
    for _ in range(8):  # each client waits 5 s for a response, so they start in turn
        engine.cli(f"exec -d worker {WORKLOAD} get {API_HOSTNAME} 80; sleep 0.6")
    finding = only_cause(netdiag.diagnose(engine.machine))
    assert (finding["id"], finding["harm"]) == ("container-dns-server-silent", "worker cannot resolve names")
    step = find_step(finding, "/etc/docker/daemon.json")
    engine.machine.write("/etc/docker/daemon.json", f"{{{quoted_code(step)}}}")
    engine.sh(step["run"])
    engine.wait_for_requests("worker", "ok")


@only("docker")
def test_containers_on_different_networks_are_connected_as_advised(engine: Engine, netdiag: Netdiag) -> None:
    engine.sh("docker network create web; docker network create backend")
    engine.start("app", "serve 80", "--network backend")
    address = engine.inspect("app", "{{.NetworkSettings.Networks.backend.IPAddress}}")
    engine.start("proxy", f"get {address} 80", "--network web")
    for _ in range(4):
        engine.cli(f"exec -d proxy {WORKLOAD} get {address} 80; sleep 0.5")
    finding = only_cause(netdiag.diagnose(engine.machine))
    assert (finding["id"], finding["harm"]) == ("containers-on-different-networks", "proxy cannot connect to app")
    engine.sh(finding["by_hand"][0]["run"])
    engine.wait_for_requests("proxy", "ok")
