"""netdiag finds why a VRRP address moves or has two masters: the sender, the network, or a tracked check.

Two hosts on one switch run a real keepalived. The tests use `netdiag run` over SSH, as a person would.
"""

from collections.abc import AsyncIterator

import pytest
import pytest_asyncio

from netdiag_demo.fleet import faults
from tests.lab.app import LabApp
from tests.lab.vrrp_pair import (
    becomes_healthy,
    finding,
    is_healthy,
    list_findings,
    open_pair,
    restarted,
    run,
    wait_for_findings,
    wait_until,
)

pytestmark = [
    pytest.mark.parts("vrrp"),
    pytest.mark.asyncio(loop_scope="module"),
    pytest.mark.timeout(400),
]


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def gateways(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[LabApp]:
    async with open_pair(tmp_path_factory.mktemp("pair")) as opened:
        yield opened


@pytest_asyncio.fixture(loop_scope="module")
async def here(gateways: LabApp) -> AsyncIterator[LabApp]:
    async with restarted(gateways) as operations:
        yield operations


@pytest.mark.incident
async def test_repeatedly_stalling_master_is_blamed_instead_of_the_network(here: LabApp) -> None:
    assert await is_healthy(here)
    await faults.inject_fault(here.fleet, "vrrp-stalls")
    hosts = await wait_for_findings(
        here, ("gw-1", "vrrp-flapping"), ("gw-2", "vrrp-flapping"), ("gw-2", "vrrp-adverts-late")
    )
    master = finding(hosts, "gw-1", "vrrp-flapping")
    backup = finding(hosts, "gw-2", "vrrp-adverts-late")
    assert master
    assert backup
    assert "keepalived on this host stalled" in master["cause"]
    assert master["scope"]["instance"] == "VI_1"
    assert master["evidence"]["longest_stall_seconds"] > 1
    assert ("gw-1", "vrrp-adverts-late") not in list_findings(hosts)
    assert backup["evidence"]["sender_stalled"] == ["gw-1"]
    assert "network is not the cause" in backup["cause"]
    flapping = finding(hosts, "gw-2", "vrrp-flapping")
    assert flapping
    assert flapping["explained_by"] == backup["fingerprint"]
    await faults.heal_fault(here.fleet, "vrrp-stalls")
    assert await becomes_healthy(here)


async def test_single_pause_is_reported_afterwards(here: LabApp) -> None:
    await here.fleet.freeze("gw-1", seconds=5)
    hosts = await wait_for_findings(here, ("gw-1", "vrrp-moved"), ("gw-2", "vrrp-moved"))
    mine = finding(hosts, "gw-1", "vrrp-moved")
    theirs = finding(hosts, "gw-2", "vrrp-moved")
    assert mine
    assert theirs
    assert mine["severity"] == "info"
    assert "keepalived on this host stalled for" in mine["summary"]
    assert "was not waiting for a CPU" in mine["cause"]
    assert "keepalived on gw-1 stalled" in theirs["summary"]
    assert {host["status"] for host in hosts.values()} == {"ok"}


@pytest.mark.incident
async def test_lost_adverts_are_attributed_to_the_network(here: LabApp) -> None:
    await faults.inject_fault(here.fleet, "vrrp-adverts-lost")
    hosts = await wait_for_findings(here, ("gw-2", "vrrp-adverts-late"))
    late = finding(hosts, "gw-2", "vrrp-adverts-late")
    assert late
    assert late["evidence"]["sender_read"] == ["gw-1"]
    assert late["evidence"]["sender_stalled"] == []
    assert "lost in transit" in late["cause"]
    await faults.heal_fault(here.fleet, "vrrp-adverts-lost")
    assert await becomes_healthy(here)


@pytest.mark.incident
async def test_split_brain_is_reported_on_both_masters(here: LabApp) -> None:
    await faults.inject_fault(here.fleet, "vrrp-split-brain")
    hosts = await wait_for_findings(here, ("gw-1", "vrrp-split-brain"), ("gw-2", "vrrp-split-brain"))
    for host, other in (("gw-1", "gw-2"), ("gw-2", "gw-1")):
        one = finding(hosts, host, "vrrp-split-brain")
        assert one
        assert one["evidence"]["also_on"] == [other]
        assert one["severity"] == "critical"
        assert "the network between them is dropping VRRP" in one["cause"]
    alone = (await run(here, "gw-1"))["gw-1"]
    assert [item["id"] for item in alone["undecided"]] == ["vrrp-split-brain"], (
        "one host alone is not enough to decide this"
    )
    await faults.heal_fault(here.fleet, "vrrp-split-brain")
    assert await wait_until(lambda: is_healthy(here))


async def test_flapping_track_script_is_identified_as_the_cause(here: LabApp) -> None:
    await faults.inject_fault(here.fleet, "vrrp-tracked-flaps")
    hosts = await wait_for_findings(here, ("gw-1", "vrrp-flapping"), ("gw-2", "vrrp-flapping"))
    own = finding(hosts, "gw-1", "vrrp-flapping")
    other = finding(hosts, "gw-2", "vrrp-flapping")
    assert own
    assert other
    assert (own["evidence"]["cause"], own["evidence"]["checks_changed"]) == ("check", ["tracked"])
    assert other["evidence"]["cause"] == "peer"
    assert not {
        item for item in list_findings(hosts) if item[1] in ("vrrp-adverts-late", "vrrp-split-brain", "vrrp-no-master")
    }


async def test_planned_failover_is_not_a_vrrp_problem(here: LabApp) -> None:
    await here.fleet.sh("gw-1", "service keepalived stop")

    async def taken() -> bool:
        return here.fleet.fill("@NET@.230/") in await here.fleet.sh("gw-2", "ip -4 address")

    assert await wait_until(taken)
    hosts = await run(here)
    assert list_findings(hosts) == {("gw-1", "vrrp-daemon-gone")}, (
        "a stopped daemon is reported, but not as a VRRP fault"
    )
    assert hosts["gw-1"]["status"] == "ok"
    await here.fleet.sh("gw-1", "service keepalived start")
    assert await wait_until(lambda: is_healthy(here))


async def test_single_failover_and_failback_is_not_flapping(here: LabApp) -> None:
    await here.fleet.freeze("gw-1", 6)
    vip = here.fleet.fill("@NET@.230/")

    async def taken() -> bool:
        return vip in await here.fleet.sh("gw-2", "ip -4 address")

    async def back() -> bool:
        return vip in await here.fleet.sh("gw-1", "ip -4 address") and not await taken()

    assert await wait_until(taken)
    await here.fleet.thaw("gw-1")
    assert await wait_until(back)
    hosts = await run(here)
    assert {item for _, item in list_findings(hosts)} <= {"vrrp-moved"}, "the move is explained, as information"
    assert {host["status"] for host in hosts.values()} == {"ok"}


async def test_dead_daemon_that_left_its_address_explains_the_split_brain(here: LabApp) -> None:
    await here.fleet.sh("gw-1", f"service keepalived stop; ip address add {here.fleet.fill('@NET@.230/24')} dev eth0")
    hosts = await wait_for_findings(here, ("gw-1", "vrrp-daemon-gone"), ("gw-2", "vrrp-split-brain"))
    gone = finding(hosts, "gw-1", "vrrp-daemon-gone")
    twice = finding(hosts, "gw-1", "vrrp-split-brain")
    assert gone
    assert twice
    assert gone["severity"] == "critical"
    assert twice["explained_by"] == gone["fingerprint"]
