"""The faults of a node in iptables and nftables mode, and their fixes as a client pod sees them."""

import re
import shlex
import sys
from collections.abc import Iterator

import pytest

from tests.kubernetes import shop as workloads
from tests.kubernetes.answers import approve, diagnose, list_causes, record
from tests.kubernetes.cluster import ADDRESSES, HERE, Cluster
from tests.kubernetes.shop import Shop
from tests.machines.network import GATEWAY
from tests.support.waiting import wait_until

pytestmark = pytest.mark.usefixtures("mode")


def test_rolling_update_raises_no_alarm(cluster: Cluster, shop: Shop, mode: str) -> None:
    record(cluster, f"healthy-{mode}")
    old_pods = {pod["metadata"]["name"] for pod in shop.pods("web")}
    shop.kubectl("rollout", "restart", "deployment/web")
    visits = [diagnose(cluster)]
    while old_pods & {pod["metadata"]["name"] for pod in shop.pods("web")}:
        visits.append(diagnose(cluster))
    assert [cause for host in visits for cause in list_causes(host)] == []


def test_run_names_three_broken_services(cluster: Cluster, shop: Shop, mode: str) -> None:
    shop.apply(*workloads.BROKEN_SERVICES, *workloads.CLIENTS_OF_BROKEN_SERVICES)
    shop.watch_client("reports", 2)
    record(cluster, f"broken-{mode}")
    assert {cause["harm"] for cause in list_causes(diagnose(cluster))} == {
        "Service shop/redis has no endpoints",
        "Service shop/wrong-port has the wrong targetPort",
        f"{shop.pod_name('admin')} is listening only on 127.0.0.1",
    }


def test_path_follows_cluster_ips_node_ports_and_host_ports(cluster: Cluster, shop: Shop) -> None:
    shop.apply(*workloads.BROKEN_SERVICES)
    node = ADDRESSES["node-1"]
    ports = workloads.NODE_PORTS
    expected = {
        f"{node}:{ports['web']}": "reaches",
        f"{workloads.NO_ENDPOINTS}:6379": "Service shop/redis has no endpoints",
        f"{node}:{ports['redis']}": "Service shop/redis has no endpoints",
        f"{workloads.WRONG_PORT}:80": "port 80, the targetPort of Service shop/wrong-port",
        f"{node}:{ports['wrong-port']}": "port 80, the targetPort of Service shop/wrong-port",
        f"{workloads.LOOPBACK}:80": "127.0.0.1 only, so Service shop/admin cannot reach it",
        f"{node}:8081": f"{shop.pod_name('admin')} is listening on port 8080 at 127.0.0.1 only",
    }
    answers = {to: cluster.json("path", "node-1/shop/client", to) for to in expected}
    assert {to: answer["summary"] for to, answer in answers.items() if expected[to] not in answer["summary"]} == {}
    assert [hop for answer in answers.values() for hop in answer["hops"] if GATEWAY in hop["summary"].split()] == []


def test_overflow_is_one_cause_and_its_fix_serves_every_client(cluster: Cluster, shop: Shop) -> None:
    shop.apply(*workloads.OVERFLOW, workloads.client("visitors", workloads.IMAGES, per_second=60))
    assert shop.watch_client("visitors")[1] > 0
    record(cluster, "overflow", playbooks=("kubernetes", "listen-queue", "retransmits"))
    host = diagnose(cluster)
    (before,) = shop.pods("images")
    assert [cause["harm"] for cause in list_causes(host)] == [
        f"{shop.pod_name('images')} (nginx) is dropping connections"
    ]
    (fix,) = host["proposals"]
    assert "allowedUnsafeSysctls" in fix["keep"]
    assert approve(cluster, fix)["state"] == "done"
    wait_until(
        lambda: (counts := shop.watch_client("visitors"))[0] and not counts[1], "every request to be answered", 60
    )
    (after,) = shop.pods("images")
    assert after["status"]["podIP"] == before["status"]["podIP"]
    assert {item["name"]: item["restartCount"] for item in after["status"]["containerStatuses"]} == {
        "nginx": 1,
        "stall": 0,
    }


def test_leak_in_pid_1_is_fixed_by_a_container_restart(cluster: Cluster, shop: Shop) -> None:
    shop.apply(*workloads.LEAK, workloads.client("viewers", workloads.LIVE, per_second=1))
    wait_until(lambda: shop.watch_client("viewers", 1)[0], "the Service to answer")
    cluster.run_on("node-1", f"python3 /usr/local/bin/workload.py hang_up {workloads.LIVE} 80 300")
    wait_until(lambda: shop.watch_client("viewers", 2)[1], "requests to fail")
    host = diagnose(cluster)
    cause, *others = list_causes(host)
    assert [item["id"] for item in (cause, *others)] == ["close-wait-leak"]
    assert cause["evidence"]["pod"] == shop.pod_name("live")
    refused = cluster.netdiag("propose", "node-1", "process.terminate", f"pid={cause['scope']['pid']}", "--reason=leak")
    assert "container.restart" in refused.stdout + refused.stderr
    (fix,) = host["proposals"]
    result = approve(cluster, fix)
    assert (fix["action"], result["state"], result["effect"]) == ("container.restart", "done", "resolved")
    wait_until(
        lambda: (counts := shop.watch_client("viewers", 4))[0] and not counts[1], "every request to be answered", 60
    )


@pytest.fixture
def asymmetric_client(cluster: Cluster) -> Iterator[None]:
    """A client outside the inventory reaches a NodePort through eth0, and the node's route back leaves by eth1."""
    node, port = ADDRESSES["node-1"], workloads.NODE_PORTS["web"]
    cluster.run(
        "sh", "-ec", f"""ip link add back up type veth peer name eth1 netns {cluster.node_init}
        ip address add 10.89.0.1/24 dev back; ip address add 10.99.0.1/32 dev back
        sysctl -qw net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.back.rp_filter=0 net.ipv4.conf.br0.arp_announce=2
        ip route replace {node} dev br0 src 10.99.0.1 table 99; ip rule add dport {port} table 99""",
    )  # fmt: skip
    cluster.run_on(
        "node-1",
        "ip address add 10.89.0.20/24 dev eth1; ip link set eth1 up; ip route add 10.99.0.0/24 via 10.89.0.1; "
        "sysctl -qw net.ipv4.conf.all.rp_filter=1",
    )
    client = f"echo $$ >outside.pid; exec {shlex.join([sys.executable, f'{HERE}/workload.py'])} client {node} {port} 10"
    cluster.start("outside", "sh", "-c", client)
    yield
    cluster.run("sh", "-ec", "kill $(cat outside.pid); ip link delete back; ip rule delete table 99")
    cluster.run_on("node-1", "sysctl -qw net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.eth0.rp_filter=0")


@pytest.mark.usefixtures("shop", "asymmetric_client")
def test_strict_rp_filter_at_a_node_port_is_fixed_by_loose_mode(cluster: Cluster) -> None:
    def has_counted(pattern: str) -> bool:
        """Whether the latest line of the client, "ANSWERED FAILED", matches."""
        lines = (cluster.directory / "outside.log").read_text().splitlines()
        return bool(lines and re.fullmatch(pattern, lines[-1]))

    wait_until(lambda: has_counted(r"0 [1-9]\d*"), "requests to fail")
    host = diagnose(cluster)
    (cause,) = list_causes(host)
    assert "rp_filter" in cause["summary"]
    (fix,) = host["proposals"]
    result = approve(cluster, fix)
    assert (result["state"], result["effect"]) == ("done", "resolved")
    wait_until(lambda: has_counted(r"[1-9]\d* 0"), "every request to be answered")


def test_kube_proxy_without_the_api_server_is_reported(cluster: Cluster, shop: Shop, mode: str) -> None:
    # The kubelet loses its connection too, which does no harm for a few seconds.
    rule = f"OUTPUT -d {GATEWAY} -p tcp --dport 6443 -j REJECT --reject-with tcp-reset"
    cluster.run_on("node-1", f"iptables -I {rule}")
    try:
        shop.apply(workloads.service("new", "10.96.1.99", "web"))
        (cause,) = wait_until(lambda: list_causes(diagnose(cluster, "node-1", "kubernetes")), "the finding")
    finally:
        cluster.run_on("node-1", f"iptables -D {rule}")
        cluster.start_proxy("node-1", mode)
    assert (cause["id"], cause["evidence"]["mode"]) == ("kube-proxy-not-syncing", mode)


def test_pods_counts_the_listeners_of_quiet_pods(cluster: Cluster, shop: Shop) -> None:
    (host,) = cluster.json("pods", "node-1")["hosts"]
    values = {row["label"]: row["values"] for row in host["rows"]}
    assert values[shop.pod_name("web")]["listeners"] == 1
    client = values[shop.pod_name("client")]
    # If the visit meets one of the client's connections, it cannot rule out that this socket is a listener.
    assert client["listeners"] in ((0, None) if client["tcp"] else (0,))
