"""netdiag knows which of its changes are still in effect, and reports each loss once."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.core.audit import AuditEvent
from bot.core.change.approval import RECHECK_DELAY, ChangeRecord, ChangeState, Effect, mark_reverted
from bot.core.errors import RequestError
from bot.core.report.report import HostReport, Status
from bot.core.timestamps import format_timestamp
from bot.engine.change.lasting.watch import StateWatch
from bot.engine.change.recheck import recheck_fixes
from bot.engine.change.symptom import SymptomState
from bot.probes.ipvs_servers import MAX_FOUND_SERVERS, IpvsServersFacts, ServerUse, format_target
from tests.fakes.approval import ALICE, build_change, make_slack_account
from tests.fakes.changes import NODE, ChangeHarness
from tests.support.action_cases import CATALOG, NETNS_FACTS, make_ipvs_facts, make_snapshot, server

HOST, SHOP = "4026531840", "4026532414"
KEY = "net.core.somaxconn"
SYSCTL = ("sysctl.set", {"netns": "host", "key": KEY, "value": "8192"})
IN_SHOP = ("sysctl.set", {"netns": SHOP, "key": KEY, "value": "8192"})
SERVER = {"netns": "host", "service": "10.9.0.1:6379/tcp", "real_server": "10.0.2.2:80"}
TIMEOUT = ("ipvs.timeouts", {"netns": "host", "tcpfin": 30})


def read_host(value="8192", *, uptime=1e6, without=(), **facts):
    facts = {"identity": {"uptime": uptime}, "sysctl_net": {"namespaces": {HOST: {KEY: value}}}, **facts}
    return make_snapshot({"facts": facts, "without": dict.fromkeys(without, "timed out")})


def with_facts(snapshot, **facts):
    return replace(snapshot, outcomes={**snapshot.outcomes, **{name: (value,) for name, value in facts.items()}})


def read_container(netns, value):
    namespaces = {HOST: NETNS_FACTS.namespaces[HOST]}
    if netns:
        namespaces[netns] = NETNS_FACTS.namespaces[SHOP].model_copy(update={"id": netns})
    snapshot = read_host(sysctl_keys={"namespaces": {netns: {KEY: value} if value else {}}})
    return with_facts(snapshot, netns=NETNS_FACTS.model_copy(update={"namespaces": namespaces}))


def read_director(*servers, **timeouts):
    return with_facts(read_host(), ipvs=make_ipvs_facts("", **timeouts).model_copy(update={"real_servers": servers}))


def read_tests(use, addresses):
    targets = [format_target(HOST, SERVER["service"], address) for address in addresses]
    tests = IpvsServersFacts(servers=dict.fromkeys(targets, ServerUse(use=use, count=1, options="-m -w 1")))
    return with_facts(read_director(server()), ipvs_servers=tests)


class Site(ChangeHarness):
    """Has the real actions, and stores their plans as applied an hour ago."""

    def __init__(self, root):
        super().__init__(root)
        self.service = self.bot(actions=CATALOG)

    async def visit_with(self, *_args, **_kwargs):
        return self.visit_result()

    async def add(self, change_id, name, params, *, is_inherited=False, **fields):
        if not is_inherited:
            await self.service.state_index.refresh()
        planned_name, planned_params = (
            SYSCTL if "real_server" in params else (name, params)
        )  # only its namespace is used
        action = CATALOG[planned_name]
        plan = action.plan(action.params.model_validate(planned_params), make_snapshot({}))
        change = build_change(id=change_id, host=NODE.name, action=name, plan=plan, **{"with": params})
        at = format_timestamp(self.clock.now() - timedelta(hours=1))
        fields = {"state": ChangeState.DONE, "settled_at": at, "effect": Effect.RESOLVED, "effect_note": "ok", **fields}
        await self.store.create(
            ChangeRecord(change=change, digest=change.digest, **fields),
            [AuditEvent("ChangeSettled", "system:test", at)],
        )

    async def sweep(self, snapshot, watch=None):
        watch = watch or await StateWatch.of(self.service, [NODE])
        visit = replace(snapshot, taken=self.clock.now())
        await watch.on_visit(NODE, visit)
        (report,) = watch.add_losses([HostReport(host=NODE.name, status=Status.OK)])
        assert (report.status is Status.WARNING) == bool(report.findings)
        return "; ".join(finding.summary.partition(" is lost: ")[2] for finding in report.findings)

    async def roll_back(self, change_id):
        await self.store.transact(change_id, lambda record: mark_reverted(record, "c9", self.clock.now()))


@pytest.fixture
def site(tmp_path):
    return Site(tmp_path)


RETURNED = "10.0.2.2:80 is back in 10.9.0.1:6379/tcp with weight 1"
TUNED = {
    "units": {
        "tuned.service": {
            "name": "tuned.service",
            "active": True,
            "main_pid": 7,
            "invocation": "a",
            "started": 999_990_000_000,
        }
    }
}
VISITS = {
    "in effect": (SYSCTL, read_host, ""),
    "in effect after a reboot": (SYSCTL, lambda: read_host(uptime=60), ""),
    "reset": (SYSCTL, lambda: read_host("128"), f"{KEY} is 128"),
    "rebooted": (SYSCTL, lambda: read_host("128", uptime=60), f"the host has rebooted, and {KEY} is 128"),
    "tuned": (SYSCTL, lambda: read_host("128", units=TUNED), f"tuned.service has restarted, and {KEY} is 128"),
    "not read": (SYSCTL, lambda: read_host("128", uptime=60, without=["sysctl_net"]), ""),
    "new container": (IN_SHOP, lambda: read_container("77", "128"), f"shop has restarted, and {KEY} is 128"),
    "new container with the value": (IN_SHOP, lambda: read_container("77", "8192"), ""),
    "container not entered": (IN_SHOP, lambda: read_container(SHOP, ""), ""),
    "container removed": (IN_SHOP, lambda: read_container("", ""), "shop is gone"),
    "namespaces not read": (IN_SHOP, lambda: read_host(without=["netns"]), ""),
    "still pruned": (("ipvs.prune", SERVER), read_director, ""),
    "dead server is back": (("ipvs.prune", SERVER), lambda: read_director(server()), RETURNED),
    "server is back and healthy": (("ipvs.prune", SERVER), lambda: read_director(server(accepted=2)), ""),
    "server passes its test": (("ipvs.prune", SERVER), lambda: read_tests("listening", ["10.0.2.2:80"]), ""),
    "server only gets flows": (("ipvs.prune", SERVER), lambda: read_tests("flows", ["10.0.2.2:80"]), RETURNED),
    "server awaits its test": (("ipvs.prune", SERVER), lambda: read_tests("silent", range(MAX_FOUND_SERVERS)), ""),
    "still drained": (("ipvs.drain", SERVER), lambda: read_director(server(weight=0)), ""),
    "drain has ended": (("ipvs.drain", SERVER), lambda: read_director(server(accepted=2)), RETURNED),
    "same timeout": (TIMEOUT, lambda: read_director(tcpfin=30), ""),
    "timeout reset": (TIMEOUT, lambda: read_director(tcpfin=120), "the IPVS tcpfin timeout is 120 s"),
    "IPVS is not loaded": (TIMEOUT, lambda: read_host(ipvs={"loaded": False}), "IPVS is not loaded"),
    "timeout not read": (TIMEOUT, lambda: read_director(tcpfin=None), ""),
}


@pytest.mark.parametrize(("change", "visit", "loss"), VISITS.values(), ids=VISITS)
async def test_only_a_state_that_was_read_and_differs_is_lost(site, change, visit, loss):
    await site.add("c1", *change)
    assert await site.sweep(visit()) == loss
    assert (await site.record("c1")).is_lost == bool(loss)


async def test_a_loss_is_logged_once_and_shown_until_the_value_is_back(site):
    await site.add("c1", *SYSCTL)
    for visit in (read_host("128"), read_host("128"), read_host(without=["sysctl_net"])):
        assert await site.sweep(visit)
    assert not await site.sweep(read_host())
    assert site.event_kinds() == ["ChangeSettled", "ChangeLost", "ChangeInEffect"]


async def test_a_reboot_that_the_change_has_outlasted_is_not_blamed(site):
    await site.add("c1", *SYSCTL)
    await site.sweep(read_host(uptime=60))
    assert await site.sweep(read_host("128", uptime=60)) == f"{KEY} is 128"


async def test_only_the_latest_change_that_is_not_rolled_back_is_watched(site):
    await site.add("c1", *SYSCTL)
    await site.add("c2", "sysctl.set", SYSCTL[1] | {"value": "9000"})
    assert not await site.sweep(read_host("9000"))
    assert (await site.record("c1")).superseded_by == "c2"
    await site.roll_back("c2")
    assert await site.service.state_index.read_persistence() == {"c1": "temporary"}
    assert not (await site.record("c1")).superseded_by
    await site.roll_back("c1")
    assert not await site.sweep(read_host("4096"))


@pytest.mark.parametrize(
    "fields", [{}, {"state": ChangeState.INTENT, "settled_at": None, "intent_at": "2999-01-01T00:00:00Z"}]
)
async def test_a_change_during_the_run_is_no_loss(site, fields):
    await site.add("c1", *SYSCTL)
    watch = await StateWatch.of(site.service, [NODE])
    await site.add("c2", "sysctl.set", SYSCTL[1] | {"value": "9000"}, **fields)
    assert not await site.sweep(read_host("9000"), watch)
    assert "ChangeLost" not in site.event_kinds()


@pytest.mark.parametrize(("first_value", "is_reported"), [("128", False), ("8192", True)])
async def test_a_change_from_before_an_upgrade_is_reported_only_if_it_was_seen_since(site, first_value, is_reported):
    await site.add("c1", *SYSCTL, is_inherited=True)
    assert not await site.sweep(read_host(first_value))
    assert bool(await site.sweep(read_host("128"))) == is_reported
    assert (await site.record("c1")).loss


async def test_only_a_user_of_the_policy_can_dismiss_a_loss(site):
    await site.add("c1", *SYSCTL)
    with pytest.raises(RequestError, match="not reported as lost"):
        await site.service.dismiss("c1", make_slack_account(ALICE))
    await site.sweep(read_host("128"))
    with pytest.raises(RequestError, match="no longer in effect"):
        await site.service.make_permanent("c1", make_slack_account(ALICE), "r2")
    with pytest.raises(RequestError):
        await site.service.dismiss("c1", make_slack_account("T0TEAM:U0STRANGER"))
    await site.service.dismiss("c1", make_slack_account(ALICE))
    assert not await site.sweep(read_host("128"))
    assert site.event_kinds()[-2:] == ["DismissalRefused", "LossDismissed"]


@pytest.mark.parametrize(
    ("visit", "last_event"),
    [({}, "EffectRechecked"), ({"value": "128"}, "ChangeLost"), ({"without": ["sysctl_net"]}, "ChangeSettled")],
)
async def test_a_recheck_says_still_fixed_only_of_a_change_that_is_in_effect(site, monkeypatch, visit, last_event):
    async def find_no_symptom(_assessment):
        return SymptomState(Effect.RESOLVED, "no drops")

    monkeypatch.setattr("bot.engine.change.recheck.Assessment.run", find_no_symptom)
    await site.add("c1", *SYSCTL, measured_at=format_timestamp(site.clock.now() - RECHECK_DELAY))
    site.visit_result = lambda: replace(read_host(**visit), taken=site.clock.now())
    await recheck_fixes(site.service)
    assert site.event_kinds()[-1] == last_event


async def test_a_recheck_compares_the_visit_that_has_checked_the_finding(site, monkeypatch):
    async def read_symptom(assessment):
        assert [probe.name for probe in assessment.state_probes] == ["sysctl_net"]
        return SymptomState(Effect.RESOLVED, "no drops", snapshot=replace(read_host("128"), taken=site.clock.now()))

    monkeypatch.setattr("bot.engine.change.recheck.Assessment.run", read_symptom)
    await site.add("c1", *SYSCTL, measured_at=format_timestamp(site.clock.now() - RECHECK_DELAY))
    site.visit_result = lambda: pytest.fail("a second visit")
    await recheck_fixes(site.service)
    assert site.event_kinds()[-1] == "ChangeLost"
