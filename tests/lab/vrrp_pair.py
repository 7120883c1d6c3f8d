"""Provides a VRRP pair with two real keepalived, and the findings of `netdiag run` on it."""

import asyncio
import contextlib
from collections.abc import AsyncIterator, Mapping
from pathlib import Path
from typing import Any

from bot.core.hosts.host import HostFailure
from bot.core.report.request import RunRequest
from bot.probes.keepalived_log.events import QUIET_SECONDS
from netdiag_demo import Fleet
from netdiag_demo.fleet import faults
from tests.lab.app import PEOPLE, REQUESTER, LabApp, open_lab_app
from tests.support.waiting import async_wait_until

ReportsByHost = Mapping[str, Mapping[str, Any]]


@contextlib.asynccontextmanager
async def open_pair(directory: Path) -> AsyncIterator[LabApp]:
    """Start the application on a pair of hosts."""
    fleet_context = Fleet.up(directory / "fleet", hosts=0, parts=["vrrp"], people=PEOPLE)
    async with fleet_context as fleet, open_lab_app(fleet, directory / "state", window=3.0) as lab:
        yield lab


@contextlib.asynccontextmanager
async def restarted_pair(lab: LabApp) -> AsyncIterator[LabApp]:
    """Restart both keepalived with gw-1 as master, and with empty logs: old takeovers would count.

    It is done over SSH, so that the daemons belong to their hosts' control groups, and freeze with them.
    """
    restart = "service keepalived stop; ip address del {}/24 dev eth0; : >/var/log/syslog; service keepalived start\n"
    restart = restart.format(lab.fleet.fill("@NET@.230"))
    change_service = lab.app.change_service
    shell = change_service.observer.shell
    runs = [shell.run(change_service.host(name), restart, deadline=30, max_bytes=4096) for name in ("gw-1", "gw-2")]
    assert not [failure for failure in await asyncio.gather(*runs) if isinstance(failure, HostFailure)]

    async def is_gw1_sole_master() -> bool:
        return await list_masters(lab.fleet) == {"gw-1"}

    await async_wait_until(is_gw1_sole_master)
    yield lab
    await faults.heal_all_faults(lab.fleet)


async def list_masters(fleet: Fleet) -> set[str]:
    """Return the hosts that have the shared address."""
    vip = fleet.fill("@NET@.230/")
    return {host for host in ("gw-1", "gw-2") if vip in await fleet.sh(host, "ip address show dev eth0")}


async def diagnose_vrrp(lab: LabApp, target: str = "gw-*") -> ReportsByHost:
    """Return the findings of `netdiag run TARGET vrrp`. Runs in this process, because starting another one is slow."""
    report = await lab.app.operations.diagnose(RunRequest(REQUESTER, target, ("vrrp",)), lambda _progress: None)
    return {host.host: host.model_dump(mode="json") for host in report.hosts}


def find_finding(hosts: ReportsByHost, host: str, name: str) -> Mapping[str, Any] | None:
    return next((candidate for candidate in hosts[host]["findings"] if candidate["id"] == name), None)


def list_findings(hosts: ReportsByHost) -> set[tuple[str, str]]:
    return {(name, item["id"]) for name, host in hosts.items() for item in host["findings"]}


async def count_transitions(fleet: Fleet, host: str) -> int:
    """Return how often keepalived on this host has changed its state, according to its log."""
    return int(await fleet.sh(host, "grep -cE 'Entering [A-Z]+ STATE$' /var/log/syslog || :"))


async def wait_for_findings(lab: LabApp, *expected_findings: tuple[str, str]) -> ReportsByHost:
    """Repeat runs until all of these findings are present, first waiting for any failovers that they need."""

    async def has_flapped() -> bool:
        return await count_transitions(lab.fleet, "gw-2") >= 3

    async def poll() -> ReportsByHost | None:
        hosts = await diagnose_vrrp(lab)
        return hosts if list_findings(hosts) >= set(expected_findings) else None

    if {name for _, name in expected_findings} & {"vrrp-flapping", "vrrp-adverts-late"}:
        await async_wait_until(has_flapped)
    return await async_wait_until(poll, f"the findings {expected_findings}")


async def is_healthy(lab: LabApp) -> bool:
    hosts = await diagnose_vrrp(lab)
    return {host["status"] for host in hosts.values()} == {"ok"}


async def wait_for_recovery(lab: LabApp) -> None:
    """Wait until both hosts are healthy after several failovers, which takes a period without any."""
    await asyncio.sleep(QUIET_SECONDS)
    await async_wait_until(lambda: is_healthy(lab))
