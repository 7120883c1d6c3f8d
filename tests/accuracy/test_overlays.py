"""`path` compares the nodes of a container network, with VXLAN as flannel configures it or with direct routes."""

from typing import NamedTuple

import pytest

from tests.accuracy.description import Description
from tests.accuracy.engineer import Document, Engineer
from tests.accuracy.site import START_SECONDS, Namespace, build_site, unavailable_reason

pytestmark = pytest.mark.needs("fleet")

NODES = (1, 2, 3)
CLEAR_OVERLAY_SCRIPT = "ip route flush root 10.244.0.0/16 proto boot; ip link del flannel.1 || :"
# The default gateway is outside the inventory, as in a cloud, and does not route the containers' networks.
SETUP = "sysctl -qw net.ipv4.ip_forward=1; ip route add default via 10.9.0.1"


def format_vxlan(node: int, vni: int = 1) -> str:
    lines = [
        CLEAR_OVERLAY_SCRIPT,
        f"ip link add flannel.1 type vxlan id {vni} local 10.9.0.1{node} dstport 8472 nolearning",
        f"ip link set flannel.1 address 5e:00:00:00:01:0{node} up",
        f"ip address add 10.244.{node}.0/32 dev flannel.1",
    ]
    for peer in set(NODES) - {node}:
        lines += [
            f"ip neighbor add 10.244.{peer}.0 lladdr 5e:00:00:00:01:0{peer} dev flannel.1 nud permanent",
            f"bridge fdb add 5e:00:00:00:01:0{peer} dev flannel.1 dst 10.9.0.1{peer} self permanent",
            f"ip route add 10.244.{peer}.0/24 via 10.244.{peer}.0 dev flannel.1 onlink",
        ]
    return "\n".join(lines)


def format_direct(node: int) -> str:
    routes = (f"ip route add 10.244.{peer}.0/24 via 10.9.0.1{peer}" for peer in set(NODES) - {node})
    return "\n".join([CLEAR_OVERLAY_SCRIPT, *routes])


NETWORKS = {"VXLAN": format_vxlan, "direct": format_direct}


class Fault(NamedTuple):
    network: str
    node: int
    script: str
    summary: str


FAULTS = {
    "the route is missing": Fault(
        "VXLAN",
        1,
        "ip route del 10.244.2.0/24",
        "has no route to 10.244.2.0/24 on node-2 (via 10.244.2.0 dev flannel.1), unlike node-3; flanneld on this node",
    ),
    "the neighbor entry is missing": Fault(
        "VXLAN",
        1,
        "ip neighbor del 10.244.2.0 dev flannel.1",
        "has no neighbor entry for 10.244.2.0 (node-2) on flannel.1, unlike node-3",
    ),
    "the FDB entry for the replies is missing": Fault(
        "VXLAN",
        2,
        "bridge fdb del 5e:00:00:00:01:01 dev flannel.1",
        "has no FDB entry for 5e:00:00:00:01:01 (node-1) on flannel.1, unlike node-3",
    ),
    "the endpoint is a node whose firewall drops the tunnel": Fault(
        "VXLAN",
        1,
        "bridge fdb replace 5e:00:00:00:01:02 dev flannel.1 dst 10.9.0.13 self permanent",
        "with the remote endpoint 10.9.0.13 instead of 10.9.0.12, unlike node-3",
    ),
    "the receiver has another VNI": Fault(
        "VXLAN", 2, format_vxlan(2, vni=7), "has VNI 7 and UDP port 8472 on flannel.1"
    ),
    "the direct route for the replies is missing": Fault(
        "direct", 2, "ip route del 10.244.1.0/24", "has no route to 10.244.1.0/24 on node-1 (via 10.9.0.11 dev eth0)"
    ),
}


def make_site_description() -> Description:
    def describe_node(node: int) -> dict[str, object]:
        pod = {"address": f"10.244.{node}.2", "gateway": f"10.244.{node}.1", "command": "busybox httpd -f -h /srv/www"}
        firewall = "iptables -A INPUT -p udp --dport 8472 -j DROP" if node == NODES[-1] else ""
        return {
            "nics": {"eth0": {"network": "lan", "addresses": [f"10.9.0.1{node}/24"]}},
            "setup": "\n".join([SETUP, firewall, format_vxlan(node)]),
            "containers": {"pod": {**pod, "mtu": 1400}},
        }

    gateway = {"inventory": False, "nics": {"eth0": {"network": "lan", "addresses": ["10.9.0.1/24"]}}}
    hosts = {**{f"node-{node}": describe_node(node) for node in NODES}, "gateway": gateway}
    client = {"host": "node-1", "container": "pod", "url": "http://10.244.2.2:80/page"}
    return Description.model_validate({"clients": [client], "hosts": hosts})


@pytest.fixture(scope="module")
def answers() -> dict[str, Document]:
    if reason := unavailable_reason():
        pytest.skip(reason)
    description = make_site_description()
    answer_by_fault = {}
    with build_site(description) as site:
        engineer = Engineer.install(site, "overlays")
        for name, fault in FAULTS.items():
            for node in NODES:
                site.run(Namespace(f"node-{node}"), NETWORKS[fault.network](node))
            assert site.wait_for_clients(description.clients, START_SECONDS) == [], name
            site.run(Namespace(f"node-{fault.node}"), fault.script)
            answer_by_fault[name] = engineer.run_json("path", "node-1/pod", "10.244.2.2:80")
    return answer_by_fault


@pytest.mark.parametrize("name", FAULTS)
def test_the_node_that_differs_is_named(name: str, answers: dict[str, Document]) -> None:
    answer = answers[name]
    fault = FAULTS[name]
    assert fault.summary in answer["summary"]
    assert answer["cause"]["id"] == "path-overlay-differs"
    assert [hop["host"] for hop in answer["hops"] if hop["state"] == "bad"] == [f"node-{fault.node}"]
