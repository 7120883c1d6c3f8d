"""Two real keepalived share an address, and each fault is visible at the sender or the receiver as expected."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable

import pytest
import pytest_asyncio

from netdiag_demo import Fleet
from netdiag_demo.fleet import faults

pytestmark = [pytest.mark.asyncio(loop_scope="module"), pytest.mark.usefixtures("healed")]


async def log(fleet: Fleet, host: str) -> str:
    return await fleet.sh(host, "cat /var/log/syslog")


async def masters(fleet: Fleet) -> set[str]:
    vip = fleet.fill("@NET@.230/")
    return {host for host in ("gw-1", "gw-2") if vip in await fleet.sh(host, "ip -4 address show dev eth0")}


async def until(what: Callable[[], Awaitable[bool]], seconds: float = 40.0) -> bool:
    """Return whether the condition becomes true in time."""
    for _ in range(int(seconds * 5)):
        if await what():
            return True
        await asyncio.sleep(0.2)
    return False


@pytest_asyncio.fixture(loop_scope="module")
async def pair(vrrp_lab: Fleet) -> AsyncIterator[Fleet]:
    """Return the pair in its normal state: gw-1 has the address, and both logs are empty."""

    async def at_rest() -> bool:
        return await masters(vrrp_lab) == {"gw-1"}

    assert await until(at_rest)
    await asyncio.sleep(2)
    for host in ("gw-1", "gw-2"):
        await vrrp_lab.sh(host, ": >/var/log/syslog")
    yield vrrp_lab


async def taken_over(fleet: Fleet) -> bool:
    return "Entering MASTER STATE" in await log(fleet, "gw-2")


async def test_higher_priority_host_holds_the_vip(pair: Fleet) -> None:
    assert await masters(pair) == {"gw-1"}
    assert "Entering" not in await log(pair, "gw-2")


async def test_stall_is_logged_by_the_sender(pair: Fleet) -> None:
    await faults.inject_fault(pair, "vrrp-stalls")

    async def shown() -> bool:
        return await taken_over(pair) and "A thread timer expired" in await log(pair, "gw-1")

    assert await until(shown)
    await faults.heal_fault(pair, "vrrp-stalls")
    assert "A thread timer expired" not in await log(pair, "gw-2")


async def test_lost_adverts_are_logged_only_by_the_receiver(pair: Fleet) -> None:
    await faults.inject_fault(pair, "vrrp-adverts-lost")
    assert await until(lambda: taken_over(pair))
    await faults.heal_fault(pair, "vrrp-adverts-lost")
    assert "Entering MASTER STATE" in await log(pair, "gw-2")
    assert "advertisement timeout" not in await log(pair, "gw-2"), "the packaged options do not include --log-detail"
    assert "thread timer expired" not in await log(pair, "gw-1") + await log(pair, "gw-2")


async def test_split_brain_fault_makes_both_hosts_master(pair: Fleet) -> None:
    await faults.inject_fault(pair, "vrrp-split-brain")

    async def both() -> bool:
        return await masters(pair) == {"gw-1", "gw-2"}

    assert await until(both)
    await faults.heal_fault(pair, "vrrp-split-brain")

    async def one() -> bool:
        return await masters(pair) == {"gw-1"}

    assert await until(one)


async def test_flapping_tracked_process_moves_the_vip(pair: Fleet) -> None:
    await faults.inject_fault(pair, "vrrp-tracked-flaps")

    async def shown() -> bool:
        return await taken_over(pair) and "VRRP_Script(tracked) failed" in await log(pair, "gw-1")

    assert await until(shown)
    await faults.heal_fault(pair, "vrrp-tracked-flaps")

    async def one() -> bool:
        return await masters(pair) == {"gw-1"}

    assert await until(one)
