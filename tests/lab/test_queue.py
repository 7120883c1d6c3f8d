"""A stopped transmit queue holds sockets that no process owns, and a slow queue does not."""

import re

import pytest

from netdiag_demo import Fleet
from netdiag_demo.fleet import faults

pytestmark = [
    pytest.mark.needs("fleet:queue"),
    pytest.mark.asyncio(loop_scope="module"),
    pytest.mark.usefixtures("healed"),
]


async def count_sockets(fleet: Fleet) -> int:
    return int(re.search(r"sockets: used (\d+)", await fleet.sh("queue-1", "cat /proc/net/sockstat"))[1])


async def read_qdisc_counters(fleet: Fleet) -> tuple[int, int]:
    """Return the number of packets that the queue has sent, and of those that wait in it."""
    text = await fleet.sh("queue-1", "tc -s qdisc show dev eth1")
    return int(re.search(r"(\d+) pkt", text)[1]), int(re.search(r"backlog \S+ (\d+)p", text)[1])


async def count_owned_sockets(fleet: Fleet) -> int:
    return int(await fleet.sh("queue-1", "ls -l /proc/[0-9]*/fd 2>/dev/null | grep -c socket: || :"))


async def test_a_stuck_queue_pins_sockets_that_no_process_owns(queue_lab: Fleet) -> None:
    count_before = await count_sockets(queue_lab)
    await faults.inject_fault(queue_lab, "stuck-queue")
    assert await count_sockets(queue_lab) > count_before + 2000
    assert await count_owned_sockets(queue_lab) < 50
    sent_packets, queued_packets = await read_qdisc_counters(queue_lab)
    assert queued_packets > 2000
    counters_after = await read_qdisc_counters(queue_lab)
    assert counters_after[0] == sent_packets, "the queue sends no packets"
    assert counters_after[1] >= queued_packets, "further packets of the host may be added"
    await faults.heal_fault(queue_lab, "stuck-queue")
    assert await count_sockets(queue_lab) < count_before + 50
    assert (await read_qdisc_counters(queue_lab))[1] == 0


async def test_stuck_queue_fault_spares_the_ssh_interface(queue_lab: Fleet) -> None:
    await faults.inject_fault(queue_lab, "stuck-queue")
    assert "tbf" not in await queue_lab.sh("queue-1", "tc qdisc show dev eth0")


async def test_slow_queue_keeps_sending(queue_lab: Fleet) -> None:
    async with faults.active_fault(queue_lab, "slow-queue"):
        sent_packets, _ = await read_qdisc_counters(queue_lab)
        await queue_lab.sh("queue-1", "sleep 2")
        sent_after, queued_packets = await read_qdisc_counters(queue_lab)
        assert sent_after > sent_packets
        assert queued_packets > 0


async def test_injecting_and_healing_a_fault_is_idempotent(queue_lab: Fleet) -> None:
    for _ in range(2):
        await faults.inject_fault(queue_lab, "stuck-queue")
    assert queue_lab.broken == {"stuck-queue"}
    for _ in range(2):
        await faults.heal_fault(queue_lab, "stuck-queue")
    assert queue_lab.broken == set()


async def test_link_flap_fault_changes_the_carrier_until_healed(queue_lab: Fleet) -> None:
    async def count_carrier_changes() -> int:
        return int(await queue_lab.sh("queue-1", "cat /sys/class/net/eth1/carrier_changes"))

    count_before = await count_carrier_changes()
    async with faults.active_fault(queue_lab, "link-flaps"):
        for _ in range(60):
            if await count_carrier_changes() >= count_before + 4:
                break
            await queue_lab.sh("queue-1", "sleep 0.2")
        assert await count_carrier_changes() >= count_before + 4
    count_after_healing = await count_carrier_changes()
    await queue_lab.sh("queue-1", "sleep 2")
    assert await count_carrier_changes() == count_after_healing
    assert await queue_lab.sh("queue-1", "cat /sys/class/net/eth1/carrier") == "1"
