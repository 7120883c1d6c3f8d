"""On real kernels, the host that stops a connection is named with its cause, and a working path is not flagged."""

import asyncio
import re
import socket
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial

import pytest

from bot.core.errors import RequestError
from bot.core.path.answer import PathReport
from tests.engine.path.network import Network, network
from tests.engine.path.scenarios import NAT, serve_datagrams

pytestmark = pytest.mark.needs("root")

SERVER = "10.66.3.2:8080"
VIP_ENDPOINT = "10.66.9.9:8080"
Step = Callable[[Network], Awaitable[object]]


@dataclass(frozen=True)
class Case:
    """A fault, its fix, and the answer to whether the client reaches the server. A case without a fix is healthy."""

    breaks: Sequence[Step]
    host: str = ""
    cause: str = ""
    heals: Sequence[Step] = ()
    to: str = SERVER
    udp: bool = False
    attempts: int = 2
    unknown: Sequence[str] = ()
    """Hosts that the inventory does not have. Without the server, it is a pod of the node."""
    packets: str = ""
    """A pattern for the capture's summary of the packets. If it is empty, there is no capture."""


def run_on(host: str, script: str) -> Sequence[Step]:
    return [lambda net: asyncio.to_thread(net.run, host, script)]


async def stall_server(net: Network) -> None:
    net.stall_server()


async def serve(net: Network, address: str = "0.0.0.0", port: int = 8080) -> None:
    net.stop()
    await net.serve(address, port)


def hosts_file(line: str) -> Sequence[Step]:
    return run_on("client", f"echo '{line}' >/etc/hosts")


STRICT = "echo 1 >/proc/sys/net/ipv4/conf/"
DNAT_HALF_TO_DEAD = NAT.replace(" -j", " -m statistic --mode nth --every 2 --packet 0 -j").format(
    "tcp", 8080, "10.66.3.77"
)
DNAT_TO_SERVER = NAT.format("tcp", 8080, "10.66.3.2")
ISOLATE_RESOLVER = (
    "mount -t tmpfs none /mnt; echo nameserver 127.0.0.1 >/mnt/resolv; : >/mnt/hosts;"
    "mount --bind /mnt/resolv /etc/resolv.conf; mount --bind /mnt/hosts /etc/hosts"
)
SET_DEFAULT_ROUTE = "ip route replace default via 10.66.{}.1"
MTU_BLACK_HOLE = "ip link set {} mtu 1300; iptables-legacy -A OUTPUT -p icmp --icmp-type fragmentation-needed -j DROP"
RESTORE_MTU = "ip link set {} mtu 1500"
UNRELATED_RULES = "iptables-legacy -A FORWARD -p udp -j DROP; iptables-legacy -A INPUT -p tcp --dport 23 -j DROP"


def make_firewall_case(host: str, tool: str, words: str, cause: str = "path-filtered") -> Case:
    """A firewall rule that denies the connection."""
    return Case(run_on(host, f"{tool} -A {words}"), host, cause, run_on(host, f"{tool} -F"))


# One network each. Its cases follow each other, so that all but the last leave it as they found it.
NETWORKS: Sequence[Mapping[str, Case]] = (
    {
        "it works": Case(()),
        "forwarding is off": Case(
            run_on("router", "echo 0 >/proc/sys/net/ipv4/ip_forward"), "router", "path-forwarding-off",
            run_on("router", "echo 1 >/proc/sys/net/ipv4/ip_forward"),
        ),
        "strict reverse path filter": Case(
            run_on("node", STRICT + "eth0/rp_filter; " + SET_DEFAULT_ROUTE.format(4)),
            "node", "path-source-refused", run_on("node", "echo 2 >/proc/sys/net/ipv4/conf/eth0/rp_filter"),
        ),
        "no route": Case(
            run_on("router", "ip route del 10.66.3.0/24"), "router", "path-no-route",
            run_on("router", "ip route add 10.66.3.0/24 via 10.66.2.2"),
        ),
        "no way back": Case(
            run_on("server", "ip route del default"), "server", "path-answers-refused",
            run_on("server", SET_DEFAULT_ROUTE.format(3))
        ),
        "the gateway is silent": Case(
            [*run_on("router", "ip link set lan arp off"), *run_on("client", "ip neigh flush all")],
            "client", "path-next-hop-silent",
            run_on("router", "ip link set lan arp on"),
        ),
    },
    {
        "a filter at the client": make_firewall_case("client", "iptables-legacy", "OUTPUT -p tcp --dport 8080 -j DROP"),
        "a filter at the router": make_firewall_case("router", "iptables-nft", "FORWARD -p tcp --dport 8080 -j DROP"),
        "a filter at the server": make_firewall_case("server", "iptables-legacy", "INPUT -p tcp -j DROP"),
        "a filter that refuses": make_firewall_case("node", "iptables-nft", "FORWARD -d 10.66.3.2 -j REJECT"),
        "a filter for answers": make_firewall_case("node", "iptables-legacy", "FORWARD -s 10.66.3.2 -j DROP"),
        "a filter for others": Case(run_on("node", UNRELATED_RULES)),
    },
    {
        "nobody listens": Case([partial(serve, port=8081)], "server", "path-not-listening", [serve]),
        "it listens on loopback": Case([partial(serve, address="127.0.0.1")], "server", "path-loopback-only", [serve]),
        "the accept queue is full": Case([stall_server], "server", "path-queue-full", [serve]),
        "the accept queue of a pod is full": Case([stall_server], "node", "path-queue-full",
            [serve], unknown=["server"]),
        "large packets vanish": Case(
            [*run_on("router", MTU_BLACK_HOLE.format("wan")), *run_on("node", MTU_BLACK_HOLE.format("eth0"))],
            "router", "path-large-packets-lost", [*run_on("router", RESTORE_MTU.format("wan")),
            *run_on("node", RESTORE_MTU.format("eth0"))],
        ),
    },
    {
        "no DNS server": Case(run_on("client", ISOLATE_RESOLVER), "client", "path-not-listening",
            to="db-9.invalid:8080"),
        "a name with an old address": Case(
            hosts_file("10.66.3.77 server"), "client", "path-answer-differs", hosts_file("10.66.3.2 server"),
            "server:8080",
        ),
        "a name that nobody has any more": Case(
            hosts_file("10.66.3.78 db.example"), "client", "path-name-elsewhere", hosts_file("10.66.3.2 db.example"),
            "db.example:8080",
        ),
        "one of two servers is gone": Case(
            [*run_on("router", "ip route add 10.66.9.9 via 10.66.2.2"),
            *run_on("node", DNAT_HALF_TO_DEAD), *run_on("node", DNAT_TO_SERVER)],
            "node", "path-server-silent", run_on("node", "iptables-legacy -t nat -D PREROUTING 1"),
            VIP_ENDPOINT, attempts=6,
        ),
        "an old flow of datagrams": Case(
            [serve_datagrams], "node", "path-flow-stale", run_on("node", "conntrack -D -p udp --orig-dst 10.66.9.9"),
            "10.66.9.9:5353", udp=True,
        ),
    },
    {
        "two ways, and no filter": Case(run_on("node", SET_DEFAULT_ROUTE.format(4))),
        "a strict filter for answers": Case(
            run_on("router", STRICT + "back/rp_filter"), "router", "path-source-refused",
            run_on("router", STRICT.replace("1", "0") + "back/rp_filter"),
        ),
        "a strict filter that fits": Case(
            run_on("node", SET_DEFAULT_ROUTE.format(2) + "; echo 1 >/proc/sys/net/ipv4/conf/all/rp_filter")
        ),
        "an entry for the gateway that never ages": Case(
            run_on("client", "set -- $(ip neigh show 10.66.1.1); ip neigh change $1 dev $3 nud permanent")
        ),
        "a narrow way that says so": Case(run_on("router", "ip link set wan mtu 1300") ),
        "another source address on the way": Case(
            run_on("router", "iptables-legacy -t nat -A POSTROUTING -o wan -j MASQUERADE")
        ),
        "a refusal proves the way back": Case(
            run_on("server", "ip route add 10.66.2.0/24 via 10.66.3.1; ip route del default"),
            "server", "path-not-listening", to="10.66.3.2:8081",
        ),
    },
    {
        "packets that a filter drops": Case(
            run_on("node", "iptables-legacy -A FORWARD -p tcp --dport 8080 -j DROP"), "node", "path-filtered",
            packets=r"client sends SYN \d+ times\. It arrives at node on eth0, and is not seen after that\.",
        ),
        "packets for another address, from another one, to a pod": Case(
            [
                *run_on("router", "ip route add 10.66.9.9 via 10.66.2.2"), *run_on("node", "iptables-legacy -F"),
                *run_on("node", DNAT_TO_SERVER),
                *run_on("router", "iptables-legacy -t nat -A POSTROUTING -o wan -j MASQUERADE"),
            ],
            to=VIP_ENDPOINT, unknown=["server"], packets=r"sends SYN-ACK \d+ times\. It arrives at client\.",
        ),
    },
)  # fmt: skip
CASES = {name: case for cases in NETWORKS for name, case in cases.items()}


@pytest.fixture(scope="module")
def answers() -> Mapping[str, Sequence[PathReport]]:
    """The answers to each case: with the fault, and after it is fixed.

    If a later case asks about the same server, its answer shows that: it names only the next fault.
    """
    reports_by_case: dict[str, Sequence[PathReport]] = {}

    async def run_case(net: Network, case: Case, steps: Sequence[Step]) -> PathReport:
        for step in steps:
            await step(net)
        return await net.trace(
            case.to, udp=case.udp, attempts=case.attempts, unknown=case.unknown, capture=bool(case.packets)
        )

    async def run_cases(cases: Mapping[str, Case]) -> None:
        async with network() as net:
            remaining_targets = [case.to for case in cases.values()]
            repair_steps: Sequence[Step] = ()
            for name, case in cases.items():
                reports_by_case[name] = [await run_case(net, case, [*repair_steps, *case.breaks])]
                remaining_targets.remove(case.to)
                repair_steps = case.heals
                if repair_steps and case.to not in remaining_targets:
                    reports_by_case[name] = [*reports_by_case[name], await run_case(net, case, repair_steps)]
                    repair_steps = ()

    async def run_all() -> None:
        await asyncio.gather(*map(run_cases, NETWORKS))

    asyncio.run(run_all())
    return reports_by_case


@pytest.mark.parametrize("name", CASES)
def test_blocking_host_is_identified_until_the_fault_is_fixed(
    name: str, answers: Mapping[str, Sequence[PathReport]]
) -> None:
    case = CASES[name]
    (first_report, *later_reports) = answers[name]
    actual = (first_report.status, first_report.broken_at or "", first_report.cause.id if first_report.cause else "")
    assert actual == ("broken" if case.cause else "ok", case.host, case.cause), (
        first_report.summary,
        first_report.hops,
        first_report.unknown,
    )
    assert re.search(case.packets, " ".join(first_report.capture.lines if first_report.capture else ())), (
        first_report.capture
    )
    assert all(report.status == "ok" for report in later_reports), (
        later_reports[0].summary,
        later_reports[0].hops,
        later_reports[0].unknown,
    )


async def test_the_server_does_not_resolve_its_own_name_again() -> None:
    async with network() as net:
        net.run("client", f"{ISOLATE_RESOLVER}; echo '10.66.3.2 server' >/etc/hosts")
        net.run("server", f"{ISOLATE_RESOLVER}; echo '127.0.1.1 server' >/etc/hosts")
        report = await net.trace("server:8081")
    assert (report.broken_at, report.cause.id) == ("server", "path-not-listening"), report.summary


async def test_a_backend_whose_replies_bypass_nat_is_not_called_dead() -> None:
    async with network() as net:
        net.run("router", "ip route add 10.66.9.9 via 10.66.2.2")
        net.run("node", DNAT_TO_SERVER)
        net.run("server", f"ip link add side type veth peer side netns {net.pids['router']}")
        net.run("router", "ip addr add 10.66.5.1/24 dev side; ip link set side up")
        net.run(
            "server", "ip addr add 10.66.5.2/24 dev side; ip link set side up; ip route replace default via 10.66.5.1"
        )
        report = await net.trace(VIP_ENDPOINT)
    assert (report.broken_at, report.cause.id) == ("node", "path-backend-replies-bypass"), report.summary
    assert "routed via 10.66.5.1" in report.summary


async def test_client_port_exhaustion_is_identified() -> None:
    async with network() as net:
        net.run("client", "echo '40000 40001' >/proc/sys/net/ipv4/ip_local_port_range")
        for _ in range(2):
            connection = net.open_socket("client", socket.SOCK_STREAM)
            net.cleanups.append(connection.close)
            await asyncio.to_thread(connection.connect, ("10.66.3.2", 8080))
        report = await net.trace(SERVER)
    assert report.cause.id in {"path-no-port", "ephemeral-ports-exhausted"}, report.summary


async def test_the_attempts_stay_under_a_rate_limit() -> None:
    new = "iptables-legacy -A INPUT -p tcp --dport 8080 -m conntrack --ctstate NEW -m recent"
    async with network() as net:
        net.run("server", f"{new} --set; {new} --update --seconds 30 --hitcount 6 -j REJECT")
        answers = [await net.trace(SERVER, attempts=6) for _ in range(3)]
    assert [(report.status, report.attempts.sent) for report in answers] == [("ok", 1)] * 3


async def test_dnat_port_is_followed_to_the_backend() -> None:
    async with network() as net:
        net.run("node", "iptables-legacy -t nat -A PREROUTING -p tcp --dport 80 -j DNAT --to 10.66.3.2:8081")
        report = await net.trace("10.66.2.2:80")
    assert (report.broken_at, report.cause.id) == ("server", "path-not-listening"), report.summary


async def test_unlisted_user_cannot_test_connections_outside_the_inventory() -> None:
    async with network() as net:
        net.may_leave = False
        with pytest.raises(RequestError, match=r"10\.66\.9\.9 is outside the inventory"):
            await net.trace(VIP_ENDPOINT)
        assert (await net.trace("10.66.9.9")).attempts.sent == 0


@pytest.mark.parametrize("address", ["127.0.0.11", "10.66.1.2"])
async def test_a_closed_port_of_the_host_itself_is_not_a_routing_problem(address: str) -> None:
    async with network() as net:
        report = await net.trace(f"{address}:9")
    assert [list(hop.findings) for hop in report.hops] == [["path-not-listening"]], report.summary
