"""The script finds the endpoints in each form of kube-proxy's rules, and claims nothing about a form that it lacks."""

import shlex

import pytest

from bot.probes import kube_proxy
from tests.probes.imitated_daemons import DEFINE_START
from tests.probes.log_host import LogHost
from tests.shells import EACH_SYSTEM

pytestmark = pytest.mark.needs("namespaces")

TABLE = """table {family} kube-proxy {{
  chain service-AAAAAAAA-shop/db/tcp/sql {{ meta l4proto tcp {rule}; }}
  map service-ips {{ type {type}_addr . inet_proto . inet_service : verdict
    elements = {{ {address} . tcp . 5432 : goto service-AAAAAAAA-shop/db/tcp/sql }}; }}
}}"""
IPV4 = {"family": "ip", "type": "ipv4", "address": "10.96.1.1"}
IPV6 = {"family": "ip6", "type": "ipv6", "address": "fd00::1"}
SERVICE = "service shop/db 10.96.1.1:5432/tcp"


@pytest.fixture(params=EACH_SYSTEM)
def host(request: pytest.FixtureRequest) -> LogHost:
    return LogHost(request.param)


def read_node(host: LogHost, setup: str, plan: str = "-") -> list[str]:
    """The host's own addresses count as those of a pod, because `NETNS` does not call it the host."""
    script = f'PLAN="$pid {plan}"; export NETNS="7 $pid 1" NETNS_SELF=1\n{kube_proxy.SCRIPT}'
    return host.run(f"{DEFINE_START}ip link set lo up; {setup}; start 0 /srv/kubelet", script).splitlines()


@pytest.mark.parametrize(
    ("family", "rule", "expected"),
    [
        (IPV4, "dnat to 10.244.1.4:80", [f"{SERVICE} 10.244.1.4:80"]),
        (
            IPV4,
            "dnat ip addr . port to numgen random mod 2 map { 0 : 10.244.9.9 . 80, 1 : 10.244.1.4 . 81 }",
            [f"{SERVICE} 10.244.1.4:81"],
        ),
        (IPV6, "dnat to [fd01::4]:80", ["service shop/db [fd00::1]:5432/tcp [fd01::4]:80"]),
        (IPV4, "dnat to 10.244.9.9:80", []),
        (IPV4, "dnat ip to ip daddr", ["unread 1"]),
    ],
    ids=["one endpoint", "a map", "IPv6", "on another node", "unfamiliar"],
)
def test_endpoints_in_the_chain_of_a_service(
    host: LogHost, family: dict[str, str], rule: str, expected: list[str]
) -> None:
    rules = shlex.quote(TABLE.format(rule=rule, **family))
    addresses = "ip address add 10.244.1.4/32 dev lo; ip address add fd01::4/128 dev lo"
    lines = read_node(host, f"{addresses}; echo {rules} | nft -f -")
    assert [line for line in lines if line.startswith(("service ", "unread "))] == expected


@pytest.mark.parametrize(("plan", "missing"), [("-", True), ("embedded", False)])
def test_kube_proxy_is_not_missing_if_a_program_embeds_it(host: LogHost, plan: str, missing: bool) -> None:
    assert ("ports closed" in read_node(host, ":", plan)) == missing


@pytest.mark.parametrize(("interface", "name"), [("cilium_host", "Cilium"), ("bpfin.cali", "Calico"), ("cali12", "")])
def test_an_ebpf_dataplane_is_recognized_by_its_interface(host: LogHost, interface: str, name: str) -> None:
    assert f"dataplane {name}" in read_node(host, f"ip link add {interface} type veth peer name other")
