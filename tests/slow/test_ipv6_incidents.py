"""The incident tests of `tests/lab` pass unchanged when the faulty traffic is IPv6."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import pytest

from netdiag_demo import Fleet
from netdiag_demo.fleet import faults
from tests.lab import memory_incident, queue_incident, vrrp_incident
from tests.lab.app import PEOPLE, LabApp, open_lab_app
from tests.lab.vrrp_pair import restarted_pair
from tests.slow.ipv6 import NET, use_ipv6


@asynccontextmanager
async def start_ipv6_lab(part: str, directory: Path, patch: pytest.MonkeyPatch, window: float) -> AsyncIterator[LabApp]:
    async with Fleet.up(directory / "fleet", hosts=0, parts=[part], people=PEOPLE) as fleet:
        await use_ipv6(fleet, patch)
        async with open_lab_app(fleet, directory / "state", window) as lab:
            yield lab


@pytest.mark.needs("fleet:queue")
async def test_stuck_transmit_queue_is_fixed_over_ipv6(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    async with start_ipv6_lab("queue", tmp_path, monkeypatch, 2.0) as lab:
        await lab.fleet.sh("queue-1", "ip -4 address flush dev eth1")
        await queue_incident.check_stuck_queue_is_detected_reset_and_verified(lab)
        await queue_incident.check_a_slow_queue_that_moves_is_not_stuck(lab)


@pytest.mark.needs("fleet:memory")
async def test_tcp_memory_exhaustion_is_fixed_over_ipv6(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    async with start_ipv6_lab("memory", tmp_path, monkeypatch, 4.0) as lab:
        for host in lab.fleet.hosts:
            await lab.fleet.sh(host, "sed -i 's/ 8192 511/& ::/' /etc/default/hoard; service hoard restart")
            await lab.fleet.sh(host, ". /etc/netdiag-demo/load.sh; becomes 'ss -6Hltn sport = :9000 | grep -q .'")
        await memory_incident.check_memory_pressure_is_reported_without_a_higher_limit(lab)
        await memory_incident.check_exhausted_memory_is_traced_to_its_process_and_freed(lab)
        async with faults.active_fault(lab.fleet, "tcp-memory-pressure"):
            assert (await lab.fleet.sh("mem-1", "ss -Htn 'sport = :9000'")).count(f"[{NET}239]") > 50


@pytest.mark.needs("fleet:vrrp")
async def test_keepalived_split_brain_is_detected_over_ipv6(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    async with start_ipv6_lab("vrrp", tmp_path, monkeypatch, 3.0) as lab:
        for host in lab.fleet.hosts:
            await lab.fleet.sh(host, f"sed -i 's|[0-9.]*\\.230/|{NET}230/|' /etc/keepalived/keepalived.conf")
        async with restarted_pair(lab):
            # A new interface or address causes a burst of other IPv6 multicast, which the counters cannot tell apart.
            await faults.inject_fault(lab.fleet, "vrrp-split-brain")
            await asyncio.sleep(30)
            await vrrp_incident.check_split_brain_is_reported_on_both_masters(lab)
