"""A prune removes only servers that nobody uses, of every kind, and its rollback restores all their options.

The director is the lab's guest, behind the gate. Its clients and real servers are network namespaces inside the guest,
whose kernel has SCTP and tunnels. Each case has its own virtual service, with a working spare server.
"""

import asyncio
import json
from collections.abc import AsyncIterator
from dataclasses import dataclass
from pathlib import Path

import pytest
import pytest_asyncio

from bot.core.change.approval import ChangeRecord, ChangeState
from bot.core.change.change_request import DirectChangeRequest, NotProposed
from bot.core.people import AccountStatus
from netdiag_demo import Fleet
from tests.lab.rollback import roll_back
from tests.lab.session import ALICE, BOB, LabSession, open_session

pytestmark = [
    pytest.mark.needs("fleet:ipvs"),
    pytest.mark.asyncio(loop_scope="module"),
    pytest.mark.slow,
]

NETWORK = """\
modprobe -a veth ipip sctp
sysctl -qw net.ipv6.conf.all.disable_ipv6=0 net.ipv6.conf.default.disable_ipv6=0 net.ipv6.conf.default.accept_dad=0
sysctl -qw net.ipv6.conf.all.forwarding=1
ip address add 10.60.0.1/32 dev lo; ip address add fd60::1/128 dev lo
for side in 61:clients 62:servers; do
  n=${side%:*} name=${side#*:}
  ip netns add $name
  ip netns exec $name sysctl -qw net.ipv6.conf.default.accept_dad=0 net.ipv4.conf.all.rp_filter=0 \\
    net.ipv4.conf.default.rp_filter=0 net.ipv4.conf.all.arp_announce=2
  ip link add $name type veth peer name eth0 netns $name
  ip address add 10.$n.0.1/24 dev $name; ip address add fd$n::1/64 dev $name; ip link set $name up
  for host in 2 3; do
    ip -n $name address add 10.$n.0.$host/24 dev eth0; ip -n $name address add fd$n::$host/64 dev eth0
  done
  ip -n $name link set lo up; ip -n $name link set eth0 up
  ip -n $name route add default via 10.$n.0.1; ip -n $name route add default via fd$n::1
done
# Without NAT, the servers have the virtual address, and answer over a link of their own.
ip -n servers address add 10.60.0.1/32 dev lo; ip -n servers link set tunl0 up
ip -n servers address add 10.60.0.1/32 dev tunl0
ip netns exec servers sysctl -qw net.ipv4.conf.tunl0.rp_filter=0
ip -n servers link add direct type veth peer name direct netns clients
ip -n servers link set direct up; ip -n clients link set direct up
ip -n servers rule add from 10.60.0.1 lookup 9; ip -n servers route add default dev direct table 9
ip -n clients address add 10.63.0.2/24 dev direct
ip -n servers route add blackhole 10.64.0.0/24; ip route add 10.64.0.0/24 via 10.62.0.2
"""
START = """\
. /etc/netdiag-demo/env; . /etc/netdiag-demo/load.sh
setsid ip netns exec "$1" "$PYTHON" -I -S -c "$2" "$1" "$3" </dev/null >>/run/peers.log 2>&1 &
echo $! >"/run/$4.pid"
becomes "[ -e /run/ready.$! ]"
"""
PEERS = Path(__file__).with_name("prune_peers.py").read_text()

WORKING, GONE, DROPPING = "10.62.0.2", "10.62.0.99", "10.64.0.9"


@dataclass(frozen=True)
class Case:
    """`server` and `client` are behaviors of `prune_peers.py`. `says` is a part of the card's risk."""

    says: str
    protocol: str = "tcp"
    options: str = "-m"
    address: str = WORKING
    server: str = "echo"
    client: str = "short"
    service_options: str = ""


IN_USE = {
    "tcp-nat": Case("in use"),
    "tcp-open": Case("1 open connection", client="steady"),
    "tcp-reset": Case("in use", options="-g", client="reset"),
    "tcp-earlier": Case("recently completed", options="-g", client="once"),
    "tcp-direct": Case("in use", options="-g -w 3 -x 900 -y 100"),
    "tcp-tunnel": Case("in use", options="-i"),
    "tcp-ipv6": Case("in use", address="fd62::2"),
    "tcp-idle": Case("healthy", client=""),
    "udp-nat": Case("1 UDP flow", "udp", client="steady"),
    "udp-direct": Case("1 UDP flow", "udp", "-g", client="steady"),
    "udp-ipv6": Case("1 UDP flow", "udp", address="fd62::2", client="steady"),
    "udp-one-way": Case("UDP flow", "udp", server="sink"),
    "udp-one-packet": Case("in use", "udp", service_options="--ops"),
    "sctp": Case("in use", "sctp"),
    "sctp-open": Case("1 open connection", "sctp", client="steady"),
}
UNUSED = {
    "tcp-closed": Case("port is closed", server=""),
    "tcp-closed-persistent": Case("port is closed", server="", service_options="-p 600"),
    "tcp-closed-direct": Case("failed connection", options="-g -w 3 -x 900 -y 100", server=""),
    "tcp-gone": Case("unreachable", address=GONE, server=""),
    "tcp-dropping": Case("not answering", address=DROPPING, server=""),
    "tcp-ipv6-closed": Case("port is closed", address="fd62::2", server=""),
    "tcp-gue": Case("unreachable", options="-i -w 7 --tun-type gue --tun-port 6080 --tun-remcsum -x 50", address=GONE),
    "udp-closed": Case("port is closed", "udp", server="", client="steady"),
    "udp-ipv6-closed": Case("port is closed", "udp", address="fd62::2", server=""),
    "udp-gone": Case("unreachable", "udp", "-g", GONE, server="", client="steady"),
    "udp-dropping": Case("not answering", "udp", address=DROPPING, server=""),
    "sctp-closed": Case("failed connection", "sctp", server=""),
}
CASES = {
    **IN_USE,
    **UNUSED,
    "revived": Case("port is closed", server=""),
    "killed": Case("port is closed", server=""),
    "pinned": Case("in use", client="once", service_options="-p 600"),
}


@dataclass(frozen=True)
class Director:
    fleet: Fleet
    netdiag: LabSession

    def port(self, name: str) -> int:
        return 7000 + list(CASES).index(name)

    def endpoints(self, name: str) -> tuple[str, str, str]:
        """The virtual service, the case's server and the spare one."""
        address = CASES[name].address
        hosts = ("[fd60::1]", f"[{address}]", "[fd62::3]") if ":" in address else ("10.60.0.1", address, "10.62.0.3")
        service, server, spare = (f"{host}:{self.port(name)}" for host in hosts)
        return service, server, spare

    def selector(self, name: str) -> str:
        return f"--{CASES[name].protocol}-service {self.endpoints(name)[0]}"

    async def start(self, side: str, label: str, peers: list[tuple[str, str, int, str]]) -> None:
        await self.fleet.sh("lb-1", START, side, PEERS, json.dumps(peers), label, within=60)

    async def set_up(self, name: str, *, spare: bool = True) -> None:
        """Start the case's clients. The spare server is added afterwards, so that the first client gets the other."""
        case = CASES[name]
        _, server, spare_server = self.endpoints(name)
        is_ipv6 = ":" in case.address
        vip = "fd60::1" if is_ipv6 else "10.60.0.1"
        port = self.port(name)
        listeners = [(case.protocol, "fd62::3" if is_ipv6 else "10.62.0.3", port, case.server or "echo")]
        if case.server and case.address != GONE:
            listeners.append((case.protocol, case.address if "-m" in case.options else vip, port, case.server))
        await self.start("servers", "servers", listeners)
        selector = self.selector(name)
        add_service = f"ipvsadm -A {selector} -s rr {case.service_options}"
        await self.fleet.sh("lb-1", f"set -f; {add_service} && ipvsadm -a {selector} -r {server} {case.options}")
        await self.start("clients", "clients", [(case.protocol, vip, port, case.client)] if case.client else [])
        if spare:
            await self.fleet.sh("lb-1", f"set -f; ipvsadm -a {selector} -r {spare_server} -m")

    async def read_options(self, name: str) -> str:
        selector = self.selector(name)
        listings = f"ipvsadm -Sn; ipvsadm -Ln {selector} --thresholds | cut -c 1-55"
        return await self.fleet.sh("lb-1", f"set -f; {{ {listings}; }} | grep -F {self.endpoints(name)[1]}; :")

    async def request(self, name: str) -> ChangeRecord:
        service, server, _ = self.endpoints(name)
        request = DirectChangeRequest("lb-1", "ipvs.prune", {"service": service, "real_server": server}, "INC-1")
        return await self.netdiag.app.operations.request_change(request, AccountStatus(ALICE), lambda _: None)

    async def apply(self, record: ChangeRecord) -> ChangeRecord:
        await self.netdiag.app.operations.approve(record.change.id, AccountStatus(BOB))
        return await self.netdiag.app.change_service.wait_until_settled(record.change.id)

    async def are_clients_answered(self) -> bool:
        outcomes = await self.fleet.sh("lb-1", ": >/run/outcomes; sleep 3; sort -u /run/outcomes")
        return outcomes == "answered"


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def network(ipvs_lab: Fleet) -> Fleet:
    await ipvs_lab.sh("lb-1", f"set -e\n{NETWORK}", within=120)
    return ipvs_lab


@pytest_asyncio.fixture(loop_scope="module")
async def director(network: Fleet, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Director]:
    monkeypatch.setattr("bot.actions.ipvs_prune.UNCHANGED_SECONDS", 0)
    async with open_session(network, tmp_path) as session:
        yield Director(network, session)
    await network.sh("lb-1", "kill $(ip netns pids clients) $(ip netns pids servers); ipvsadm -C")


@pytest.mark.parametrize("name", IN_USE)
async def test_a_working_server_is_only_drained(director: Director, name: str) -> None:
    await director.set_up(name)
    before = await director.read_options(name)
    record = await director.request(name)
    assert CASES[name].says in record.change.plan.impact
    assert record.change.plan.title.startswith("drain")
    if name in ("udp-nat", "tcp-direct", "tcp-tunnel"):
        record = await director.apply(record)
        assert record.state is ChangeState.DONE, record.reason
        assert " -w 0" in await director.read_options(name)
        assert await director.are_clients_answered()
        assert await roll_back(director.netdiag, record.change.id)
        assert await director.read_options(name) == before


@pytest.mark.parametrize("name", UNUSED)
async def test_a_dead_server_is_removed_although_clients_send_to_it(director: Director, name: str) -> None:
    await director.set_up(name)
    before = await director.read_options(name)
    record = await director.request(name)
    assert "is dead" in record.change.plan.impact
    assert CASES[name].says in record.change.plan.impact
    record = await director.apply(record)
    assert record.state is ChangeState.DONE, record.reason
    assert not await director.read_options(name)
    if CASES[name].options != "-m":
        assert await roll_back(director.netdiag, record.change.id)
        assert await director.read_options(name) == before


async def test_a_server_that_recovers_before_the_approval_stays(director: Director) -> None:
    await director.set_up("revived")
    before = await director.read_options("revived")
    record = await director.request("revived")
    await director.start("servers", "revived", [("tcp", WORKING, director.port("revived"), "echo")])
    record = await director.apply(record)
    assert record.state is ChangeState.FAILED
    assert "is in use now" in record.reason
    assert await director.read_options("revived") == before


async def test_a_server_that_has_just_died_is_dead_despite_its_completed_connections(director: Director) -> None:
    await director.start("servers", "killed", [("tcp", WORKING, director.port("killed"), "echo")])
    await director.set_up("killed")
    assert await director.are_clients_answered()
    await director.fleet.sh("lb-1", "kill $(cat /run/killed.pid)")
    await asyncio.sleep(5)
    assert (await director.request("killed")).change.plan.title.startswith("remove")


async def test_a_drained_server_stays_while_it_has_persistent_clients(director: Director) -> None:
    await director.set_up("pinned")
    assert (await director.apply(await director.request("pinned"))).state is ChangeState.DONE
    with pytest.raises(NotProposed, match="1 persistent client"):
        await director.request("pinned")


async def test_a_drained_udp_server_is_removed_only_if_its_clients_can_move(director: Director) -> None:
    await director.set_up("udp-ipv6")
    assert (await director.apply(await director.request("udp-ipv6"))).state is ChangeState.DONE
    with pytest.raises(NotProposed, match="expire_nodest_conn=1"):
        await director.request("udp-ipv6")
    await director.fleet.sh("lb-1", "sysctl -qw net.ipv4.vs.expire_nodest_conn=1")
    try:
        record = await director.request("udp-ipv6")
        assert "in use" in record.change.plan.impact
        assert (await director.apply(record)).state is ChangeState.DONE
        assert await director.are_clients_answered()
    finally:
        await director.fleet.sh("lb-1", "sysctl -qw net.ipv4.vs.expire_nodest_conn=0")


async def test_the_only_working_server_is_not_drained(director: Director) -> None:
    await director.set_up("tcp-direct", spare=False)
    await director.fleet.sh("lb-1", f"ipvsadm -a {director.selector('tcp-direct')} -r {GONE} -g; sleep 2")
    with pytest.raises(NotProposed, match=r"in use .* the other real servers .* are failing"):
        await director.request("tcp-direct")


@pytest.mark.needs("keepalived")
async def test_the_card_names_a_keepalived_whose_configuration_is_unreadable(director: Director) -> None:
    await director.set_up("tcp-closed")
    start = """\
. /etc/netdiag-demo/load.sh
printf '%s\\n' 'virtual_server 10.60.0.1 81 {' 'protocol TCP' 'real_server 10.62.0.3 81 {' } } >/run/lvs.conf
chown 1000 /run/lvs.conf; chmod 600 /run/lvs.conf
setsid keepalived -n -l -f /run/lvs.conf </dev/null >/dev/null 2>&1 &
becomes 'ipvsadm -Sn | grep -q ":81 -r"'
"""
    await director.fleet.sh("lb-1", start)
    try:
        assert "keepalived may put it back" in (await director.request("tcp-closed")).change.plan.impact
    finally:
        await director.fleet.sh("lb-1", 'kill "$(cat /run/keepalived.pid)"')
