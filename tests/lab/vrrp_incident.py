"""The VRRP split brain incident, checked over both IPv4 and IPv6."""

from netdiag_demo.fleet import faults
from tests.lab.app import LabApp
from tests.lab.vrrp_pair import diagnose_vrrp, find_finding, is_healthy, wait_for_findings
from tests.support.waiting import async_wait_until


async def check_split_brain_is_reported_on_both_masters(here: LabApp) -> None:
    await faults.inject_fault(here.fleet, "vrrp-split-brain")
    hosts = await wait_for_findings(here, ("gw-1", "vrrp-split-brain"), ("gw-2", "vrrp-split-brain"))
    for host, other in (("gw-1", "gw-2"), ("gw-2", "gw-1")):
        split_brain = find_finding(hosts, host, "vrrp-split-brain")
        assert split_brain
        assert split_brain["evidence"]["also_on"] == [other]
        assert split_brain["severity"] == "critical"
        assert "the network between them is dropping VRRP" in split_brain["cause"]
    single_host_report = (await diagnose_vrrp(here, "gw-1"))["gw-1"]
    assert [item["id"] for item in single_host_report["undecided"]] == ["vrrp-split-brain"], (
        "one host alone is not enough to decide this"
    )
    await faults.heal_fault(here.fleet, "vrrp-split-brain")
    await async_wait_until(lambda: is_healthy(here))
