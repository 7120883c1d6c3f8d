"""netdiag distinguishes a keepalived without CPU time from a frozen host, and real-time priority solves the problem.

Two hosts run a real keepalived. On gw-1 a busy program in keepalived's control group uses up the CPU quota in bursts.
The fault stays active while the test checks the result with values from the kernel.
"""

import subprocess
from collections.abc import AsyncIterator, Iterator
from pathlib import Path

import pytest
import pytest_asyncio

from bot.core.change.approval import ChangeState, Effect
from bot.core.report.report import HostReport
from bot.core.report.request import RunRequest
from netdiag_demo import Fleet
from netdiag_demo.fleet import cgroups, cpu_quota, faults
from netdiag_demo.fleet.instance_number import lock_instance, remove_leftovers
from netdiag_demo.fleet.plan import MAX_INSTANCES
from tests.lab.app import REQUESTER, LabApp, get_proposal
from tests.lab.vrrp_pair import (
    diagnose_vrrp,
    find_finding,
    list_findings,
    list_masters,
    open_pair,
    restarted_pair,
    wait_for_findings,
)
from tests.support.waiting import async_wait_until

SKIP_REASON = cpu_quota.quota_unavailable_reason()
pytestmark = [
    pytest.mark.needs("fleet:vrrp"),
    pytest.mark.skipif(SKIP_REASON is not None, reason=f"no VRRP pair with a CPU quota on this machine: {SKIP_REASON}"),
]
module_event_loop = pytest.mark.asyncio(loop_scope="module")


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def gateways(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[LabApp]:
    async with open_pair(tmp_path_factory.mktemp("pair")) as lab_app:
        yield lab_app


@pytest_asyncio.fixture(loop_scope="module")
async def here(gateways: LabApp) -> AsyncIterator[LabApp]:
    async with restarted_pair(gateways) as lab_app:
        yield lab_app


async def diagnose_pair(lab: LabApp) -> dict[str, HostReport]:
    """Return the findings that a person sees for both hosts."""
    report = await lab.app.operations.diagnose(RunRequest(REQUESTER, "gw-*", ("vrrp",)), lambda _progress: None)
    return {host.host: host for host in report.hosts}


async def read_run_delay(fleet: Fleet, pid: int) -> float:
    """Return the process's run delay from the kernel: the seconds that it was ready but did not run."""
    return int((await fleet.sh("gw-1", f"cat /proc/{pid}/schedstat")).split()[1]) / 1e9


async def count_throttled_periods(fleet: Fleet) -> int:
    """Return the number of periods in which keepalived's control group has used up its quota."""
    return int(await fleet.sh("gw-1", "awk '/nr_throttled/ { print $2 }' \"$(cat /run/ration)/cpu.stat\""))


async def list_failovers(fleet: Fleet) -> list[str]:
    """Return the takeovers in both logs: gw-2 becomes master, and gw-1 forces a new election."""
    grep_command = "grep -E 'Entering|forcing new election' /var/log/syslog || :"
    return [line for host in ("gw-1", "gw-2") for line in (await fleet.sh(host, grep_command)).splitlines()]


async def describe_takeover(fleet: Fleet, pid: int, delay_before: float) -> str:
    """Return what distinguishes a starved master from lost advertisements. The logs disappear with the hosts."""
    delay = await read_run_delay(fleet, pid) - delay_before
    logs = [await fleet.sh(host, "hostname; tail /var/log/syslog") for host in ("gw-1", "gw-2")]
    return "\n".join([f"keepalived on gw-1 has waited {delay:.1f} s for a CPU since the fix", *logs])


@module_event_loop
@pytest.mark.incident
async def test_cpu_starved_master_is_detected_made_realtime_and_verified(here: LabApp) -> None:
    fleet = here.fleet
    await faults.inject_fault(fleet, "vrrp-starved")
    hosts = await wait_for_findings(
        here, ("gw-1", "vrrp-starved"), ("gw-1", "vrrp-flapping"), ("gw-2", "vrrp-flapping")
    )
    starved_finding = find_finding(hosts, "gw-1", "vrrp-starved")
    flapping_finding = find_finding(hosts, "gw-1", "vrrp-flapping")
    assert starved_finding
    assert flapping_finding
    assert flapping_finding["explained_by"] == starved_finding["fingerprint"]
    assert flapping_finding["evidence"]["cause"] == "stall"
    assert "runnable but got no CPU" in flapping_finding["cause"]
    assert ("gw-2", "vrrp-starved") not in list_findings(hosts)
    pid = starved_finding["evidence"]["keepalived_pid"]
    assert starved_finding["evidence"]["policy"] == ["other"]
    assert (await fleet.sh("gw-1", f"cat /proc/{pid}/comm")) == "keepalived"
    assert (await fleet.sh("gw-1", f"chrt -p {pid}")).splitlines()[0].endswith("SCHED_OTHER")
    assert await read_run_delay(fleet, pid) > 2

    await check_refusal_without_a_realtime_budget(here, pid)

    report = await async_wait_until(lambda: find_report_with_proposal(here))
    proposal = get_proposal(report, "vrrp-starved", "process.realtime")
    record = await here.approve_and_apply(proposal)
    assert (record.state, record.effect) == (ChangeState.DONE, Effect.RESOLVED), record
    policy = await fleet.sh("gw-1", f"chrt -p {pid}")
    assert "SCHED_RR|SCHED_RESET_ON_FORK" in policy
    assert policy.endswith("priority: 50")

    # the fault lasts for three more bursts, but does not affect keepalived any more
    throttled_before = await count_throttled_periods(fleet)
    delay_before = await read_run_delay(fleet, pid)
    failovers_before = await list_failovers(fleet)

    async def three_bursts_passed() -> bool:
        assert await list_masters(fleet) == {"gw-1"}, await describe_takeover(fleet, pid, delay_before)
        return await count_throttled_periods(fleet) >= throttled_before + 12

    await async_wait_until(three_bursts_passed, every=2)
    assert await read_run_delay(fleet, pid) - delay_before < 0.5
    assert await list_failovers(fleet) == failovers_before
    reports_after = await diagnose_pair(here)
    assert {finding.id for host in reports_after.values() for finding in host.findings} <= {"vrrp-moved"}, (
        "that was before"
    )
    assert {"vrrp-starved", "vrrp-flapping"} <= set(reports_after["gw-1"].healthy)


async def check_refusal_without_a_realtime_budget(lab: LabApp, pid: int) -> None:
    """Only cgroup v1 on a kernel with CONFIG_RT_GROUP_SCHED has such a budget. It is 0 in the groups of systemd."""
    rt_runtime_file = await lab.fleet.sh("gw-1", 'ls "$(cat /run/ration)/cpu.rt_runtime_us" 2>/dev/null || :')
    if not rt_runtime_file:
        return
    await lab.fleet.sh("gw-1", f"echo 0 >{rt_runtime_file}")
    assert "not permitted" in await lab.fleet.sh("gw-1", f"! chrt --rr --pid 50 {pid} 2>&1")
    hosts = await wait_for_findings(lab, ("gw-1", "vrrp-starved"))
    assert "cpu.rt_runtime_us is 0" in str(find_finding(hosts, "gw-1", "vrrp-starved"))
    assert not hosts["gw-1"]["proposals"]
    await lab.fleet.sh("gw-1", f"echo {cpu_quota.REALTIME_RUNTIME_US} >{rt_runtime_file}")


async def find_report_with_proposal(lab: LabApp) -> HostReport | None:
    """Return the report on gw-1 once it has a proposal. netdiag finds the fault during and between bursts."""
    report = (await diagnose_pair(lab))["gw-1"]
    return report if report.proposals else None


@module_event_loop
async def test_realtime_keepalived_is_not_starved_and_gets_no_proposal(here: LabApp) -> None:
    fleet = here.fleet
    await fleet.sh("gw-1", "chrt --rr --pid 50 $(pgrep -P $(cat /run/keepalived-main.pid) -o)")
    async with faults.active_fault(fleet, "vrrp-starved"):
        throttled_before = await count_throttled_periods(fleet)

        async def two_bursts_passed() -> bool:
            return await count_throttled_periods(fleet) >= throttled_before + 8

        await async_wait_until(two_bursts_passed, every=2)
        hosts = await diagnose_vrrp(here)
        assert not list_findings(hosts)
        assert not hosts["gw-1"]["proposals"]


@module_event_loop
async def test_healing_removes_the_cpu_quota(here: LabApp) -> None:
    fleet = here.fleet
    config = await fleet.sh("gw-1", "cat /etc/keepalived/keepalived.conf")
    await faults.inject_fault(fleet, "vrrp-starved")
    assert list_quota_cgroups(fleet.instance)
    await fleet.sh("gw-1", "service keepalived restart")

    async def is_back_in_cgroup() -> bool:
        pid = "$(pgrep -P $(cat /run/keepalived-main.pid) -o)"
        return "netdiag-demo" in await fleet.sh("gw-1", f"cat /proc/{pid}/cgroup || :")

    await async_wait_until(is_back_in_cgroup)
    await faults.heal_fault(fleet, "vrrp-starved")
    await faults.heal_fault(fleet, "vrrp-starved")
    assert not list_quota_cgroups(fleet.instance)
    assert not await fleet.sh("gw-1", "pgrep -f [l]oad.py || :")
    assert await fleet.sh("gw-1", "cat /etc/keepalived/keepalived.conf") == config


def list_quota_cgroups(instance: int) -> list[Path]:
    """Return the control groups with a quota that this fleet has created."""
    hierarchy = cpu_quota.find_cpu_hierarchy()
    fleet_cgroup = cgroups.get_fleet_group(instance)
    if hierarchy is not None:
        return list(hierarchy[1].glob(f"netdiag-demo-{instance}-*"))
    return [] if fleet_cgroup is None else list(fleet_cgroup.glob(f"*/{cpu_quota.QUOTA_GROUP}"))


def test_cleanup_removes_quota_cgroups_of_a_killed_fleet(sleeper: int) -> None:
    claim = next(found for number in reversed(range(MAX_INSTANCES)) if (found := lock_instance(number)) is not None)
    found = cpu_quota.find_cpu_hierarchy()
    if found is None:
        claim.release()
        pytest.skip("version 2: it goes with the fleet's own group")
    try:
        group = found[1] / f"netdiag-demo-{claim.instance}-gw-1"
        group.mkdir()
        (group / "cpu.cfs_quota_us").write_text("1000")
        (group / "cgroup.procs").write_text(str(sleeper))
        remove_leftovers(claim)
        assert not list_quota_cgroups(claim.instance)
        assert "netdiag-demo" not in Path(f"/proc/{sleeper}/cgroup").read_text()
    finally:
        claim.release()


@pytest.fixture
def sleeper() -> Iterator[int]:
    with subprocess.Popen(["sleep", "600"]) as process:
        yield process.pid
        process.kill()
