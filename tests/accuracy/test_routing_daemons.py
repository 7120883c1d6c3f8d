"""`path` explains a missing route by the real BIRD or FRR that should supply it. netdiag logs in through the gate."""

import shutil
import time
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

import pytest
import yaml

from tests.accuracy.description import Description
from tests.accuracy.engineer import Document, Engineer
from tests.accuracy.site import START_SECONDS, Namespace, Site, build_site, unavailable_reason

pytestmark = pytest.mark.needs("fleet")

# gw-2 is also the server. It does not forward, which must not be mistaken for the cause.
SITE = """
clients:
  - {host: client-1, url: "http://10.2.0.1:80/page"}
hosts:
  client-1:
    nics: {eth0: {network: office, addresses: [10.1.0.10/24]}}
    setup: ip route add default via 10.1.0.1
  gw-1:
    nics:
      eth0: {network: office, addresses: [10.1.0.1/24]}
      eth1: {network: transit, addresses: [10.0.12.1/24]}
    setup: sysctl -qw net.ipv4.ip_forward=1; mkdir /run/bird
    daemons:
      bird:
        command: bird -f
        config_file: /etc/bird/bird.conf
        config: |
          router id 10.0.12.1;
          protocol device {}
          protocol direct { ipv4; interface "eth0"; }
          protocol kernel { ipv4 { export where source = RTS_BGP; }; }
          protocol bgp dc { description "s3cret"; local as 65001; neighbor 10.0.12.2 as 65002;
            graceful restart off; long lived graceful restart off;
            connect delay time 1; connect retry time 1; error wait time 1, 1; ipv4 { import all; export all; }; }
  gw-2:
    nics:
      eth0: {network: transit, addresses: [10.0.12.2/24]}
      eth1: {network: dc, addresses: [10.2.0.1/24]}
    setup: install -d -o frr -g frr /run/frr
    daemons:
      web: {command: busybox httpd -f -h /srv/www}
      zebra: {command: /usr/lib/frr/zebra -P 0 -f /dev/null}
      bgpd:
        command: /usr/lib/frr/bgpd -P 0 -f /etc/frr/bgpd.conf
        config_file: /etc/frr/bgpd.conf
        config: |
          router bgp 65002
           bgp router-id 10.0.12.2
           no bgp ebgp-requires-policy
           coalesce-time 0
           neighbor 10.0.12.1 remote-as 65001
           neighbor 10.0.12.1 description s3cret
           neighbor 10.0.12.1 timers connect 1
           address-family ipv4 unicast
            network 10.2.0.0/24
"""
OSPF_BIRD = """
router id 10.0.12.1;
protocol device {}
protocol kernel { ipv4 { export where source = RTS_OSPF; }; }
protocol ospf v2 { ipv4 { import all; }; area 0 {
  interface "eth0" { stub; };
  interface "eth1" { type ptp; hello 1; dead 8; retransmit 2; }; }; }
"""
OSPF_FRR = """
interface eth0
 ip ospf network point-to-point
 ip ospf hello-interval 1
 ip ospf dead-interval 8
router ospf
 timers throttle lsa all 100
 network 10.0.12.0/24 area 0
 network 10.2.0.0/24 area 0
"""


class Fault(NamedTuple):
    host: str
    script: str
    undo: str
    summary: str
    waits_for_session: bool = False
    cause: str = "path-routing-daemon"
    reported_at: str = ""
    """The host that the answer names, if it cannot tell which end is at fault."""


WAIT_FOR_SESSION = "until birdc show protocols dc | grep -q Established; do sleep 0.5; done; sleep 3"


def edit_bird(old: str, new: str, summary: str, *, connects: bool = True) -> Fault:
    # A new filter applies only to routes that are sent again, and FRR may suppress those as duplicates.
    command_template = "sed -i 's/{}/{}/' /etc/bird/bird.conf; /etc/init.d/bird restart"
    return Fault("gw-1", command_template.format(old, new), command_template.format(new, old), summary, connects)


def edit_frr(line: str, undo: str, summary: str) -> Fault:
    command_template = "vtysh -c configure -c 'router bgp' -c '{}'"
    return Fault("gw-2", command_template.format(line), command_template.format(undo), summary)


def make_stop_fault(host: str, daemon: str, summary: str) -> Fault:
    return Fault(host, f"/etc/init.d/{daemon} stop", f"/etc/init.d/{daemon} start", summary)


def edit_ospfd(section: str, line: str, undo: str, summary: str) -> Fault:
    command_template = f"vtysh -c configure -c '{section}' -c '{{}}'"
    return Fault("gw-2", command_template.format(line), command_template.format(undo), summary)


def as_session_fault(fault: Fault) -> Fault:
    return fault._replace(cause="path-routing-session", reported_at="gw-1")


BGP_FAULTS = {
    "BIRD is stopped": make_stop_fault(
        "gw-1", "bird", "gw-1 has no route to 10.2.0.1: its routing daemon bird is not running"
    ),
    "the neighbor's bgpd is stopped": make_stop_fault(
        "gw-2", "bgpd", "gw-2 is not announcing 10.2.0.0/24 to gw-1: its routing daemon bgpd is not running"
    ),
    "the AS numbers differ": as_session_fault(
        edit_bird("as 65002", "as 65003", "gw-1 expects AS 65003, but gw-2 uses AS 65002", connects=False)
    ),
    "BIRD has the wrong neighbor": edit_bird(
        "10.0.12.2 as", "10.0.12.9 as", "the BGP neighbor 10.0.12.9 instead of 10.0.12.2 (gw-2)", connects=False
    ),
    "the neighbor has shut the session down": edit_frr(
        "neighbor 10.0.12.1 shutdown message s3cret",
        "no neighbor 10.0.12.1 shutdown",
        "the BGP session of bgpd with gw-1 is disabled",
    ),
    "BIRD rejects the prefix": edit_bird("import all", "import none", "gw-2 announces 10.2.0.0/24, but bird is not"),
    "BIRD keeps the route from the kernel": edit_bird("RTS_BGP", "RTS_RIP", "is not installing it in the kernel"),
    "BIRD does not announce the prefix": edit_bird(
        "export all", "export none", "gw-1 is not announcing 10.1.0.0/24, and there is no static route for it"
    )._replace(cause="path-routing-session", reported_at="gw-2"),
    "FRR does not announce the prefix": as_session_fault(
        edit_frr("no network 10.2.0.0/24", "network 10.2.0.0/24", "gw-2 is not announcing 10.2.0.0/24, and there is no")
    ),
}
# OSPF is slow to converge, so each fault directly replaces the previous one. None of the later ones needs an adjacency.
OSPF_FAULTS = {
    "FRR does not announce the prefix in OSPF": as_session_fault(
        edit_ospfd(
            "router ospf",
            "no network 10.2.0.0/24 area 0",
            "network 10.2.0.0/24 area 0",
            "its OSPF adjacency with gw-2 is up, but 10.2.0.0/24 is not arriving",
        )
    ),
    "BIRD's OSPF interface is a stub": edit_bird(
        "type ptp;", "stub on;", "bird has eth1 configured as a passive OSPF interface", connects=False
    ),
    "the hello intervals differ": as_session_fault(
        edit_bird("hello 1", "hello 2", "the hello interval is 2 s on gw-1 and 1 s on gw-2", connects=False)
    ),
    "FRR's OSPF interface is passive": edit_ospfd(
        "interface eth0", "ip ospf passive", "no ip ospf passive", "ospfd has eth0 configured as a passive"
    ),
    "the neighbor's ospfd is stopped": make_stop_fault(
        "gw-2", "ospfd", "its routing daemon ospfd is not running"
    )._replace(undo=""),
    "BIRD is not responding": Fault(
        "gw-1",
        "kill -STOP $(cat /run/bird.pid)",
        "kill -CONT $(cat /run/bird.pid)",
        "the cause is unknown. gw-1 has no route to 10.2.0.1, and the routing daemon bird on gw-1 could not be queried",
        cause="path-routing-unread",
    ),
}
FAULTS = BGP_FAULTS | OSPF_FAULTS


def describe_ospf_site() -> Description:
    site = yaml.safe_load(SITE)
    site["hosts"]["gw-1"]["daemons"]["bird"]["config"] = OSPF_BIRD
    frr = site["hosts"]["gw-2"]["daemons"]
    del frr["bgpd"]
    path = "/etc/frr/ospfd.conf"
    frr["ospfd"] = {"command": f"/usr/lib/frr/ospfd -P 0 -f {path}", "config_file": path, "config": OSPF_FRR}
    return Description.model_validate(site)


def wait_for_impact(site: Site, name: str) -> None:
    deadline = time.monotonic() + START_SECONDS
    while not site.find_failing(site.description.clients):
        assert time.monotonic() < deadline, f"no impact: {name}"


def diagnose_bgp_faults() -> dict[str, Document]:
    description = Description.model_validate(yaml.safe_load(SITE))
    answer_by_fault = {}
    with build_site(description) as site:
        engineer = Engineer.install(site, "routing")
        for name, fault in BGP_FAULTS.items():
            site.run(Namespace(fault.host), fault.script)
            wait_for_impact(site, name)
            if fault.waits_for_session:
                site.run(Namespace("gw-1"), WAIT_FOR_SESSION)
            answer_by_fault[name] = engineer.run_json("path", "client-1", "10.2.0.1:80")
            site.run(Namespace(fault.host), fault.undo)
            assert site.wait_for_clients(description.clients, START_SECONDS) == [], name
    return answer_by_fault


def diagnose_ospf_faults() -> dict[str, Document]:
    answer_by_fault = {}
    with build_site(describe_ospf_site()) as site:
        engineer = Engineer.install(site, "routing")
        for name, fault in OSPF_FAULTS.items():
            site.run(Namespace(fault.host), fault.script)
            wait_for_impact(site, name)
            if (
                answer_by_fault and fault.host == "gw-2"
            ):  # otherwise the adjacency would last until the dead interval ends
                site.run(Namespace("gw-1"), "birdc restart ospf1")
            answer_by_fault[name] = engineer.run_json("path", "client-1", "10.2.0.1:80")
            site.run(Namespace(fault.host), fault.undo)
    return answer_by_fault


@pytest.fixture(scope="module")
def answers() -> dict[str, Document]:
    if reason := unavailable_reason() or (not shutil.which("vtysh") and "install frr"):
        pytest.skip(reason)
    with ThreadPoolExecutor() as pool:
        bgp = pool.submit(diagnose_bgp_faults)
        ospf = pool.submit(diagnose_ospf_faults)
        return bgp.result() | ospf.result()


@pytest.mark.parametrize("name", FAULTS)
def test_a_routing_peer_is_blamed_only_with_evidence(name: str, answers: dict[str, Document]) -> None:
    answer = answers[name]
    fault = FAULTS[name]
    assert fault.summary in answer["summary"]
    assert (answer["broken_at"], answer["cause"]["id"]) == (fault.reported_at or fault.host, fault.cause)
    assert [hop["host"] for hop in answer["hops"] if hop["state"] == "bad"] == [answer["broken_at"]]
    assert "s3cret" not in str(answer)


LEFTOVER = {"/etc/bird/bird.conf": "protocol bgp old { local as 64900; neighbor 10.1.0.1 as 65001; }\n"}


def test_a_stopped_daemon_is_blamed_only_if_it_supplied_the_route() -> None:
    if reason := unavailable_reason() or (not shutil.which("vtysh") and "install frr"):
        pytest.skip(reason)
    site = yaml.safe_load(SITE)
    site["hosts"]["client-1"]["files"] = LEFTOVER
    site["hosts"]["gw-2"]["inventory"] = False  # so that only an earlier visit can show what BIRD supplied
    with build_site(Description.model_validate(site)) as running_site:
        newcomer = Engineer.install(running_site, "newcomer")
        regular = Engineer.install(running_site, "regular")
        regular.run_json("run", "all")
        running_site.run(Namespace("gw-1"), "/etc/init.d/bird stop")
        unproven, proven = (engineer.run_json("path", "gw-1", "10.2.0.1") for engineer in (newcomer, regular))
        running_site.run(Namespace("client-1"), "ip route del default")
        leftover = newcomer.run_json("path", "client-1", "10.2.0.1")
    assert proven["cause"]["id"] == "path-routing-daemon", proven["summary"]
    for answer in (unproven, leftover):
        assert answer["cause"]["id"] == "path-no-route", answer["summary"]
        assert "bird" not in answer["summary"]


@pytest.mark.slow
def test_a_removed_static_route_is_not_blamed_on_the_neighbor() -> None:
    site = yaml.safe_load(SITE.replace("network 10.2.0.0/24", ""))
    site["hosts"]["gw-1"]["setup"] += "; ip route add 10.2.0.0/24 via 10.0.12.2"
    with build_site(Description.model_validate(site)) as running_site:
        engineer = Engineer.install(running_site, "routing")
        engineer.run_json("run", "all")
        running_site.run(Namespace("gw-1"), "ip route del 10.2.0.0/24")
        answer = engineer.run_json("path", "client-1", "10.2.0.1:80")
    assert (answer["broken_at"], answer["cause"]["id"]) == ("gw-1", "path-recent-change"), answer["summary"]
    assert [hop["host"] for hop in answer["hops"] if hop["state"] == "bad"] == ["gw-1"]


@pytest.mark.slow
def test_a_blackhole_route_on_the_return_path_is_not_blamed_on_the_daemon() -> None:
    with build_site(Description.model_validate(yaml.safe_load(SITE))) as site:
        engineer = Engineer.install(site, "routing")
        site.run(Namespace("gw-1"), "ip route replace blackhole 10.1.0.0/25")
        # Without a route to the client, gw-1 might not answer its ARP requests.
        site.run(Namespace("gw-1"), "sysctl -qw net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.eth0.rp_filter=0")
        site.start_traffic([*site.description.clients] * 8)
        [server] = engineer.run_json("run", "gw-2")["hosts"]
    [cause] = [finding for finding in server["findings"] if finding["severity"] == "critical"]
    assert cause["evidence"]["path_finding"] == "path-no-route", cause["summary"]
    assert "blackhole" in cause["summary"]
