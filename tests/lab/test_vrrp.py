"""Two real keepalived share an address, and each fault is visible at the sender or the receiver as expected."""

import asyncio
from collections.abc import AsyncIterator

import pytest
import pytest_asyncio

from netdiag_demo import Fleet
from netdiag_demo.fleet import faults
from tests.support.waiting import async_wait_until

pytestmark = [
    pytest.mark.needs("fleet:vrrp"),
    pytest.mark.asyncio(loop_scope="module"),
    pytest.mark.usefixtures("healed"),
]


async def read_syslog(fleet: Fleet, host: str) -> str:
    return await fleet.sh(host, "cat /var/log/syslog")


async def list_masters(fleet: Fleet) -> set[str]:
    vip = fleet.fill("@NET@.230/")
    return {host for host in ("gw-1", "gw-2") if vip in await fleet.sh(host, "ip -4 address show dev eth0")}


@pytest_asyncio.fixture(loop_scope="module")
async def pair(vrrp_lab: Fleet) -> AsyncIterator[Fleet]:
    """Return the pair in its normal state: gw-1 has the address, and both logs are empty."""

    async def is_gw1_sole_master() -> bool:
        return await list_masters(vrrp_lab) == {"gw-1"}

    await async_wait_until(is_gw1_sole_master)
    await asyncio.sleep(2)
    for host in ("gw-1", "gw-2"):
        await vrrp_lab.sh(host, ": >/var/log/syslog")
    yield vrrp_lab


async def has_backup_taken_over(fleet: Fleet) -> bool:
    return "Entering MASTER STATE" in await read_syslog(fleet, "gw-2")


async def test_higher_priority_host_holds_the_vip(pair: Fleet) -> None:
    assert await list_masters(pair) == {"gw-1"}
    assert "Entering" not in await read_syslog(pair, "gw-2")


async def test_stall_is_logged_by_the_sender(pair: Fleet) -> None:
    await faults.inject_fault(pair, "vrrp-stalls")

    async def is_logged() -> bool:
        return await has_backup_taken_over(pair) and "A thread timer expired" in await read_syslog(pair, "gw-1")

    await async_wait_until(is_logged)
    await faults.heal_fault(pair, "vrrp-stalls")
    assert "A thread timer expired" not in await read_syslog(pair, "gw-2")


async def test_lost_adverts_are_logged_only_by_the_receiver(pair: Fleet) -> None:
    await faults.inject_fault(pair, "vrrp-adverts-lost")
    await async_wait_until(lambda: has_backup_taken_over(pair))
    await faults.heal_fault(pair, "vrrp-adverts-lost")
    assert "Entering MASTER STATE" in await read_syslog(pair, "gw-2")
    assert "advertisement timeout" not in await read_syslog(pair, "gw-2"), (
        "the packaged options do not include --log-detail"
    )
    assert "thread timer expired" not in await read_syslog(pair, "gw-1") + await read_syslog(pair, "gw-2")


async def test_split_brain_fault_makes_both_hosts_master(pair: Fleet) -> None:
    await faults.inject_fault(pair, "vrrp-split-brain")

    async def are_both_master() -> bool:
        return await list_masters(pair) == {"gw-1", "gw-2"}

    await async_wait_until(are_both_master)
    await faults.heal_fault(pair, "vrrp-split-brain")

    async def is_gw1_sole_master() -> bool:
        return await list_masters(pair) == {"gw-1"}

    await async_wait_until(is_gw1_sole_master)


async def test_flapping_tracked_process_moves_the_vip(pair: Fleet) -> None:
    await faults.inject_fault(pair, "vrrp-tracked-flaps")

    async def is_logged() -> bool:
        return await has_backup_taken_over(pair) and "VRRP_Script(tracked) failed" in await read_syslog(pair, "gw-1")

    await async_wait_until(is_logged)
    await faults.heal_fault(pair, "vrrp-tracked-flaps")

    async def is_gw1_sole_master() -> bool:
        return await list_masters(pair) == {"gw-1"}

    await async_wait_until(is_gw1_sole_master)
