"""Tests the processing of alerts: every alert is posted and none is diagnosed twice, even after a crash."""

import asyncio
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast

import pytest
import structlog

from bot.core.alert.group import AlertGroup
from bot.core.alert.route import AlertRouting
from bot.core.errors import RequestError
from bot.core.faults.silence import Silence
from bot.core.hosts.window import TimeWindow
from bot.core.report.report import Proposal, Report, Status
from bot.core.report.request import RunProgress, RunRequest
from bot.core.sweep.sweep import SweepConfig
from bot.engine.alert.addresses import HostAddresses
from bot.engine.alert.inbox import MAX_QUEUED_DELIVERIES, AlertInboxFull
from bot.engine.alert.worker import AlertWorker
from bot.engine.operations import OperationsService
from bot.engine.ports.chat import MessageLocation
from bot.engine.ports.store import StoreUnavailable
from tests import phrases
from tests.engine.alert.harness import ROUTE, AlertHarness
from tests.fakes.alerts import make_alert, make_delivery
from tests.fakes.changes import INVENTORY as CURABLE
from tests.fakes.changes import ChangeHarness as Patient
from tests.fakes.changes import CrashCounter, CrashingPort, Killed
from tests.fakes.clock import START
from tests.fakes.fleet import FakeFleet
from tests.support.waiting import async_wait_until


@pytest.fixture
def world() -> AlertHarness:
    return AlertHarness()


async def test_alert_is_posted_and_its_diagnosis_appears_in_the_thread(world: AlertHarness) -> None:
    bot = world.bot()
    await bot.enqueue(make_delivery(make_alert(instance="node-3:9100"), make_alert(instance="node-4")))
    await bot.run_once()
    ((key, (title, lines)),) = world.messages.items()
    assert title == "▲ 2 alerts firing: Down"
    assert lines[-2:] == (f"node-3: ok: {phrases.NOTHING_FOUND}", f"node-4: ok: {phrases.NOTHING_FOUND}")
    (request,) = world.diagnoser.asked
    assert (request.target, request.playbooks) == ("node-3,node-4", ("conntrack",))
    assert (request.actor.key, request.actor.owner) == ("alert:net", "alice")
    assert world.chat.threads == {f"ts-{key}": [request.run]}
    assert (bot.inbox.queued_count, bot.inbox.open_group_count) == (0, 0)


async def test_alert_ip_address_is_matched_by_resolving_inventory_names(world: AlertHarness) -> None:
    resolved_names: list[str] = []

    async def resolve(name: str) -> Collection[str]:
        resolved_names.append(name)
        return {"192.0.2.13"} if name == "node-3" else ()

    bot = world.bot(addresses=HostAddresses(resolve))
    for instance in ("node-4:9100", "192.0.2.13:9100", "192.0.2.14:9100"):
        await bot.enqueue(make_delivery(make_alert(instance=instance)))
        await bot.run_once()
        assert sorted(resolved_names) == ([] if instance == "node-4:9100" else ["node-3", "node-4"])
    assert [request.target for request in world.diagnoser.asked] == ["node-4", "node-3"]
    assert 'no host "192.0.2.14"' in str(world.messages)


async def test_repeated_alert_posts_nothing_and_resolving_edits_the_message(world: AlertHarness) -> None:
    bot = world.bot()
    for _ in range(5):
        await bot.enqueue(make_delivery(make_alert(instance="node-3")))
        await bot.run_once()
    assert (len(world.chat.posts), len(world.chat.edits), len(world.diagnoser.asked)) == (1, 1, 1)
    await bot.enqueue(make_delivery(make_alert("resolved", instance="node-3")))
    await bot.run_once()
    ((title, _),) = world.messages.values()
    assert title == "✔ resolved: Down"
    assert (len(world.chat.posts), len(world.diagnoser.asked)) == (1, 1)
    await bot.enqueue(make_delivery(make_alert(instance="node-3", starts=world.clock.now())))
    await bot.run_once()
    groups = [
        AlertGroup.model_validate(item) for item in await world.store.list_recent_values("alert-group", since=START)
    ]
    assert sorted(group.firing for group in groups) == [0, 1], "a timeline tells the first time, too"


async def test_alert_refiring_during_a_chat_outage_still_resolves_the_old_message(world: AlertHarness) -> None:
    bot = world.bot()
    await bot.enqueue(make_delivery(make_alert(instance="node-3")))
    await bot.run_once()
    world.chat.down = True
    await bot.enqueue(make_delivery(make_alert("resolved", instance="node-3")))
    await bot.enqueue(make_delivery(make_alert(instance="node-3", starts=world.clock.now())))
    await bot.run_once()
    world.chat.down = False
    await bot.run_once()
    assert [title for title, _ in world.messages.values()] == ["✔ resolved: Down", "▲ 1 alert firing: Down"]
    assert len(world.diagnoser.asked) == 2


async def test_channels_have_messages_of_their_own(world: AlertHarness) -> None:
    bot = world.bot()
    await bot.enqueue(make_delivery(make_alert(instance="node-3"), make_alert(instance="node-4", alertname="Web")))
    await bot.run_once()
    assert {title for title, _ in world.messages.values()} == {"▲ 1 alert firing: Down", "▲ 1 alert firing: Web"}
    assert len(world.diagnoser.asked) == 2


async def test_unrouted_alert_is_neither_stored_nor_posted(world: AlertHarness) -> None:
    bot = world.bot()
    await bot.enqueue(make_delivery(make_alert(alertname="Nobody")))
    await bot.run_once()
    assert not world.chat.messages
    assert not world.store.memory


async def test_chat_outage_delays_the_post_but_not_the_diagnosis(world: AlertHarness) -> None:
    bot = world.bot()
    world.chat.down = True
    await bot.enqueue(make_delivery(make_alert(instance="node-3")))
    await bot.run_once()
    assert (len(world.diagnoser.asked), bot.inbox.open_group_count) == (1, 1)
    world.chat.down = False
    await bot.run_once()
    ((_, lines),) = world.messages.values()
    assert lines[-1] == f"node-3: ok: {phrases.NOTHING_FOUND}"
    assert world.chat.threads
    assert (len(world.diagnoser.asked), bot.inbox.open_group_count) == (1, 0)


@pytest.mark.parametrize(
    ("fault", "expected", "tries"),
    [
        (RequestError('no playbook "conntrak"; did you mean "conntrack"?'), "did you mean", 1),
        (TimeoutError(), "timed out after 900 s", 1),
        (RuntimeError("a bug"), "started 3 times and never finished", 3),
    ],
)
async def test_failed_diagnosis_is_reported_with_its_reason(
    world: AlertHarness, fault: Exception, expected: str, tries: int
) -> None:
    bot = world.bot()
    world.diagnoser.fault = fault
    await bot.enqueue(make_delivery(make_alert(instance="node-3")))
    with structlog.testing.capture_logs():
        for _ in range(5):
            await bot.run_once()
    ((_, lines),) = world.messages.values()
    assert expected in lines[-1]
    assert (len(world.diagnoser.asked), bot.inbox.open_group_count) == (tries, 0)


async def test_unknown_host_is_reported_and_not_diagnosed(world: AlertHarness) -> None:
    bot = world.bot()
    await bot.enqueue(make_delivery(make_alert(instance="node-33")))
    await bot.run_once()
    ((_, lines),) = world.messages.values()
    assert lines[-1] == 'not diagnosed: no host "node-33" in the inventory; did you mean "node-3"?'
    assert not world.diagnoser.asked


# --- floods ----------------------------------------------------------------------------------------------------------


async def test_alerts_over_the_hourly_limit_are_summarized_and_posted_later(world: AlertHarness) -> None:
    world.routes.table = replace(world.routes.table, messages_per_hour=3)
    bot = world.bot()
    for number in range(8):
        await bot.enqueue(make_delivery(make_alert(instance="node-3", device=str(number)), group=f"g{number}"))
    await bot.run_once()
    assert len(world.messages) == 3
    (summary,) = [message for key, message in world.chat.messages.items() if key.startswith("alerts-held")]
    assert summary == (
        "Alerts suppressed: this channel has reached its hourly message limit",
        ("waiting: ▲ 1 alert firing: Down",) * 5,
    )
    await bot.enqueue(make_delivery(make_alert("resolved", instance="node-3", device="7"), group="g7"))
    await bot.run_once()
    (key,) = [key for key in world.chat.messages if key.startswith("alerts-held")]
    assert world.chat.messages[key][1] == (*["waiting: ▲ 1 alert firing: Down"] * 4, "never posted: 1 (Down)")
    world.clock.tick(3_601)
    await bot.run_once()
    assert len(world.messages) == 6
    world.clock.tick(3_601)
    await bot.run_once()
    assert len(world.messages) == 7
    assert (bot.inbox.open_group_count, dict((await bot.inbox.index()).untold)) == (0, {})


async def test_slow_summary_post_does_not_delay_new_alerts(
    world: AlertHarness, monkeypatch: pytest.MonkeyPatch
) -> None:
    world.routes.table = replace(world.routes.table, messages_per_hour=1)
    real_post = world.chat.post_message
    summary_started = asyncio.Event()

    async def post_slowly(
        channel: str, key: str, title: str, lines: Sequence[str], ended: str = ""
    ) -> MessageLocation | None:
        if key.startswith("alerts-held"):
            summary_started.set()
            await asyncio.Event().wait()
        return await real_post(channel, key, title, lines, ended)

    monkeypatch.setattr(world.chat, "post_message", post_slowly)
    bot = world.bot()
    for group in ("one", "two"):
        await bot.enqueue(make_delivery(make_alert(instance="node-3"), group=group))
    async with asyncio.TaskGroup() as tasks:
        worker_task = tasks.create_task(bot.run())
        await summary_started.wait()
        await bot.enqueue(make_delivery(make_alert(instance="node-4", alertname="Web")))
        await async_wait_until(lambda: "Web" in str(world.messages))
        worker_task.cancel()


async def test_critical_impact_can_exceed_the_hourly_limit_up_to_double(world: AlertHarness) -> None:
    world.routes.table = replace(world.routes.table, messages_per_hour=2)
    world.diagnoser.status = {"node-4": Status.CRITICAL}
    bot = world.bot()
    for number in range(8):
        host = "node-3" if number % 2 == 0 else "node-4"
        await bot.enqueue(make_delivery(make_alert(instance=host, device=str(number)), group=f"g{number}"))
    await bot.run_once()
    assert len(world.messages) == 2
    assert len(world.chat.impact_posts) == 2, "one over the limit, and the others wait: the guard in a storm"
    (summary,) = [message for key, message in world.chat.messages.items() if key.startswith("alerts-held")]
    assert len(summary[1]) == 6
    for hour in range(1, 5):
        world.clock.tick(3_601)
        await bot.run_once()
        assert len(world.messages) == min(8, 2 + 2 * hour)
    assert len(world.chat.impact_posts) == len(set(world.chat.impact_posts)) == 4
    assert sum(len(runs) for runs in world.chat.threads.values()) == 8
    assert len(world.diagnoser.asked) == 8, "each was read once, and what waited for room was not read again"


async def test_held_alerts_are_diagnosed_within_the_hourly_diagnosis_limit(world: AlertHarness) -> None:
    world.routes.table = replace(world.routes.table, messages_per_hour=1, diagnoses_per_hour=2)
    bot = world.bot()
    for number in range(4):
        await bot.enqueue(make_delivery(make_alert(instance="node-3"), group=f"g{number}"))
    await bot.run_once()
    assert len(world.diagnoser.asked) == 2
    world.clock.tick(3_601)
    for _ in range(4):
        await bot.run_once()
        world.clock.tick(3_601)
    assert len(world.diagnoser.asked) == 4
    assert not any("not diagnosed" in line for _, lines in world.messages.values() for line in lines)


async def test_report_is_marked_as_shown_only_after_it_is_posted(world: AlertHarness) -> None:
    posted_runs: list[tuple[str, str]] = []

    async def on_posted(report: Report, channel: str) -> None:
        posted_runs.append((report.run, channel))

    bot = world.bot(on_posted=on_posted)
    world.chat.down = True
    await bot.enqueue(make_delivery(make_alert(instance="node-3")))
    await bot.run_once()
    (request,) = world.diagnoser.asked
    assert (request.channel, posted_runs) == ("", [])
    world.chat.down = False
    await bot.run_once()
    assert posted_runs == [(request.run, "C0NET")]


async def test_hourly_message_limit_survives_a_restart(world: AlertHarness) -> None:
    world.routes.table = replace(world.routes.table, messages_per_hour=1)
    for number in range(2):
        bot = world.bot()
        await bot.enqueue(make_delivery(make_alert(instance="node-3"), group=f"g{number}"))
        await bot.run_once()
    assert len(world.messages) == 1


async def test_diagnoses_are_bounded_by_hour_and_the_message_says_so(world: AlertHarness) -> None:
    world.routes.table = replace(world.routes.table, diagnoses_per_hour=1)
    bot = world.bot()
    for number in range(3):
        await bot.enqueue(make_delivery(make_alert(instance="node-3"), group=f"g{number}"))
    await bot.run_once()
    assert len(world.diagnoser.asked) == 1
    assert [lines[-1] for _, lines in world.messages.values()][1:] == [
        "not diagnosed (node-3): the limit of 1 diagnoses per hour was reached; diagnose node-3 manually"
    ] * 2


async def test_full_queue_rejects_deliveries_until_it_is_drained(world: AlertHarness) -> None:
    bot = world.bot()
    for number in range(MAX_QUEUED_DELIVERIES):
        await bot.enqueue(make_delivery(make_alert(instance="node-3"), group=f"g{number % 3}"))
    with pytest.raises(AlertInboxFull):
        await bot.enqueue(make_delivery(make_alert(instance="node-3")))
    assert bot.inbox.queued_count == MAX_QUEUED_DELIVERIES
    await bot.run_once()
    await bot.enqueue(make_delivery(make_alert(instance="node-3")))
    assert (
        len([key for kind, key in world.store.memory if kind == "alert-inbox"]) == MAX_QUEUED_DELIVERIES
    )  # slots are reused


async def test_number_of_open_groups_is_capped(world: AlertHarness, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("bot.engine.alert.worker.MAX_OPEN_GROUPS", 30)
    world.routes.table = replace(world.routes.table, messages_per_hour=1)
    bot = world.bot()
    for number in range(50):
        await bot.enqueue(make_delivery(make_alert(instance="node-3"), group=f"g{number}"))
    await bot._process_deliveries()
    assert bot.inbox.open_group_count == 30
    (unposted,) = (await bot.inbox.index()).untold.values()
    assert unposted.count == 20


# --- crashes ----------------------------------------------------------------------------------------------------------


DELIVERIES = (
    make_delivery(make_alert(instance="node-3")),
    make_delivery(make_alert("resolved", instance="node-3"), make_alert(instance="node-4")),
)
REPEATABLE_CRASH_POINTS = ("after diagnose", "before put_value", "before update_index")


@pytest.mark.exhaustive
async def test_crash_at_any_call_loses_and_duplicates_nothing() -> None:
    """Crash at each call of the store, the chat or the operations, before or after it. Alertmanager tries again."""
    call_number = 1
    while await _crash_at_call(AlertHarness(), call_number):
        call_number += 1
    assert call_number > 100, "the process must have died at many places"


async def _crash_at_call(world: AlertHarness, call_number: int) -> str:
    """The place where the process died at the n-th call, or "" if it needs fewer calls."""
    count = CrashCounter(call_number)
    ports: Any = {"store": world.store, "notifier": world.chat, "operations": world.diagnoser}
    bot = world.bot(**{name: CrashingPort(port, count) for name, port in ports.items()})
    crash_point = ""
    for call in DELIVERIES:
        try:
            await bot.enqueue(call)
            await bot.run_once()
        except Killed as error:
            crash_point = str(error)
            bot = world.bot()
            await bot.enqueue(
                call
            )  # a delivery that was not acknowledged comes again; one that was acknowledged may come again too
            await bot.run_once()
    ((title, lines),) = world.messages.values()
    assert title == "▲ 1 alert firing, 1 resolved: Down", crash_point
    assert len(world.chat.posts) == 1, crash_point
    assert f"node-3: ok: {phrases.NOTHING_FOUND}" in lines, crash_point
    assert f"node-4: ok: {phrases.NOTHING_FOUND}" in lines, crash_point
    ((runs),) = world.chat.threads.values()
    assert len(runs) == 2, crash_point
    # Only a diagnosis that ended but was not stored yet may be repeated: nobody has seen it.
    assert len(world.diagnoser.asked) <= 2 + (crash_point in REPEATABLE_CRASH_POINTS), crash_point
    assert (bot.inbox.queued_count, bot.inbox.open_group_count) == (0, 0), crash_point
    return crash_point


# --- proposed changes -------------------------------------------------------------------------------------------------


@dataclass
class FixableHost:
    """One host with one finding that a change would fix, and the operations that propose it."""

    world: AlertHarness
    fleet: FakeFleet
    host: Patient

    def bot(self, **ports: Any) -> AlertWorker:
        store = ports.pop("store", self.world.store)
        change_service = self.host.bot(store=store, clock=self.world.clock)
        observer: Any = self.fleet.observer
        operations = OperationsService(
            CURABLE,
            self.fleet.playbooks,
            observer,
            store,
            change_service,
            self.world.clock,
            fault_history=self.fleet.fault_history(),
        )
        return self.world.bot(**{"operations": operations, "store": store, "inventory": CURABLE, **ports})

    @property
    def proposals(self) -> list[Proposal]:
        proposal_lists = [host.proposals for report in self.world.chat.reports.values() for host in report.hosts]
        return [proposal for proposals in proposal_lists for proposal in proposals]


def make_fixable_host(world: AlertHarness, directory: Path) -> FixableHost:
    host = Patient(directory)
    fleet = FakeFleet(playbooks={"values": host.playbook})
    fleet.clock = world.clock
    fleet.observer.hosts = {"node-3": lambda: replace(host.snapshot(), taken=world.clock.now())}
    world.routes.table = AlertRouting((replace(ROUTE, playbooks=()),))
    return FixableHost(world, fleet, host)


@pytest.fixture
def fixable(world: AlertHarness, tmp_path: Path) -> FixableHost:
    return make_fixable_host(world, tmp_path / "host")


async def test_pending_change_is_not_proposed_again_for_an_alert(fixable: FixableHost) -> None:
    bot = fixable.bot()
    for group in ("one", "two"):
        await bot.enqueue(make_delivery(make_alert(instance="node-3"), group=group))
        await bot.run_once()
    (record,) = fixable.world.store.records.values()
    assert [proposal.change for proposal in fixable.proposals] == [record.change.id] * 2
    assert record.change.requester == "alice"


@pytest.mark.exhaustive
async def test_proposed_change_gets_a_thread_despite_a_crash_at_any_write(tmp_path: Path) -> None:
    """Everything that an attempt proposed before it was killed gets a thread, and nothing is proposed twice."""
    call_number = 1
    has_crashed = True
    while has_crashed:
        world = AlertHarness()
        fixable = make_fixable_host(world, tmp_path / str(call_number))
        bot = fixable.bot(store=CrashingPort(world.store, CrashCounter(call_number)))
        try:
            await bot.enqueue(DELIVERIES[0])
            await bot.run_once()
            has_crashed = False
        except* Killed:
            bot = fixable.bot()
            await bot.enqueue(DELIVERIES[0])
            await bot.run_once()
        (record,) = world.store.records.values()
        threads = {run for runs in world.chat.threads.values() for run in runs}
        assert record.run in threads, call_number
        assert [proposal.change for proposal in fixable.proposals] == [record.change.id], call_number
        call_number += 1
    assert call_number > 15, "there is something to die at"


async def test_changes_of_an_abandoned_diagnosis_get_a_thread(fixable: FixableHost) -> None:
    real_operations = fixable.bot().operations

    class FailingOperations:
        """The diagnosis fails after its changes were stored."""

        async def diagnose(self, request: RunRequest, on_progress: Callable[[RunProgress], None]) -> Report:
            await real_operations.diagnose(request, on_progress)
            raise RuntimeError("a bug")

    bot = fixable.bot(operations=FailingOperations())
    await bot.enqueue(make_delivery(make_alert(instance="node-3")))
    with structlog.testing.capture_logs():
        for _ in range(5):
            await bot.run_once()
    ((key, (_, lines)),) = fixable.world.messages.items()
    assert "started 3 times" in lines[-1]
    (record,) = fixable.world.store.records.values()
    assert fixable.world.chat.adopted == {f"ts-{key}": [record.run]}
    assert bot.inbox.open_group_count == 0


@pytest.mark.parametrize("what", ["maintenance", "silence"])
async def test_under_maintenance_or_a_silence_an_alert_is_diagnosed_and_proposes_nothing(
    fixable: FixableHost, what: str
) -> None:
    now = fixable.world.clock.now()
    if what == "maintenance":
        fixable.fleet.plans.current = SweepConfig(
            maintenance=(TimeWindow("new kernel", "node-3", now, now + timedelta(hours=1)),)
        )
    else:
        silence = Silence("s1", "node-3", "*", "slack:U1", "we know", now, now + timedelta(hours=1))
        await fixable.fleet.history.silence(silence)
    bot = fixable.bot()
    await bot.enqueue(make_delivery(make_alert(instance="node-3")))
    await bot.run_once()
    (proposal,) = fixable.proposals
    assert (
        proposal.refused == {"maintenance": "maintenance: new kernel", "silence": "silenced by slack:U1: we know"}[what]
    )
    assert not fixable.world.store.records
    fixable.world.clock.tick(3_601)
    await bot.enqueue(make_delivery(make_alert(instance="node-3"), group="after"))
    await bot.run_once()
    assert len(fixable.world.store.records) == 1


async def test_delivery_interrupted_before_it_is_stored_is_not_posted(world: AlertHarness) -> None:
    bot = world.bot(store=CrashingPort(world.store, CrashCounter(1)))
    with pytest.raises(Killed):
        await bot.enqueue(make_delivery(make_alert(instance="node-3")))
    restarted_bot = world.bot()
    await restarted_bot.run_once()
    assert not world.chat.messages


async def test_one_bot_processes_alerts_and_another_takes_over_when_it_dies(world: AlertHarness) -> None:
    worker = world.bot(bot_name="one")
    second_worker = world.bot(bot_name="two")
    await worker.enqueue(make_delivery(make_alert(instance="node-3")))
    await second_worker.enqueue(make_delivery(make_alert(instance="node-3")))
    await second_worker.enqueue(make_delivery(make_alert(instance="node-4"), group="other"))
    await worker.inbox.update_index(lambda index: index.acquire_lease("one", world.clock.now()))  # and is killed
    async with asyncio.TaskGroup() as tasks:
        worker_task = tasks.create_task(second_worker.run())
        for _ in range(20):
            await asyncio.sleep(0)
        assert not world.chat.messages
        world.clock.tick(61)
        second_worker.wake.set()
        await async_wait_until(lambda: not second_worker.inbox.open_group_count and len(world.messages) == 2)
        worker_task.cancel()
    assert len(world.diagnoser.asked) == 2
    assert (await worker.inbox.index()).worker == "two"


async def test_stalled_bot_drops_alerts_that_another_bot_took_over(world: AlertHarness) -> None:
    """The other one has ended meanwhile, and its slot holds a new delivery."""
    stalled_bot = world.bot(bot_name="asleep")
    other = world.bot(bot_name="other")
    reading = asyncio.Event()
    resume = asyncio.Event()

    async def block(_delivery: object, _inventory: object) -> Mapping[str, str]:
        reading.set()
        await resume.wait()
        return {}

    stalled_bot.addresses = cast(HostAddresses, SimpleNamespace(find=block))
    await stalled_bot.enqueue(make_delivery(make_alert(instance="node-3")))
    with structlog.testing.capture_logs() as logged:
        async with asyncio.TaskGroup() as tasks:
            worker_task = tasks.create_task(stalled_bot.run())
            await reading.wait()
            world.clock.tick(61)
            assert await other.inbox.claim("other", world.clock.now())
            await other.run_once()
            await other.enqueue(make_delivery(make_alert("resolved", instance="node-3")))
            await other.inbox.update_index(lambda index: index.release_lease("other"))
            resume.set()
            await async_wait_until(lambda: "resolved" in str(world.messages))
            worker_task.cancel()
    assert [entry["event"] for entry in logged].count("alerts.lost") == 1
    assert len(world.diagnoser.asked) == len(world.chat.posts) == 1


async def test_delivery_fails_during_a_store_outage_and_works_afterwards(world: AlertHarness) -> None:
    bot = world.bot()
    world.store.down = "disk full"
    with pytest.raises(StoreUnavailable):
        await bot.enqueue(make_delivery(make_alert(instance="node-3")))
    world.store.down = ""
    await bot.enqueue(make_delivery(make_alert(instance="node-3")))
    await bot.run_once()
    assert len(world.messages) == 1


async def test_corrupt_queue_entry_does_not_block_other_alerts(world: AlertHarness) -> None:
    bot = world.bot()
    await bot.enqueue(make_delivery(make_alert(instance="node-3")))
    await bot.enqueue(make_delivery(make_alert(instance="node-4"), group="other"))
    world.store.memory["alert-inbox", "0"] = {"version": "3"}
    await bot.run_once()
    assert len(world.messages) == 1


async def test_worker_loop_survives_errors_and_stops_on_cancel(world: AlertHarness) -> None:
    """The loop itself: first an invalid file, then a store that is down, then everything works."""
    bot = world.bot()
    await bot.enqueue(make_delivery(make_alert(instance="node-3")))
    world.routes.broken = "alerts.yaml:1: unknown key"
    async with asyncio.TaskGroup() as tasks:
        worker_task = tasks.create_task(bot.run())
        with structlog.testing.capture_logs() as logged:
            for _ in range(3):
                await async_wait_until(lambda: bot.last_error == "alerts.yaml:1: unknown key")
                bot.wake.set()
                await async_wait_until(lambda: not bot.wake.is_set())
        assert [entry["event"] for entry in logged].count("alerts.paused") == 1, "it is logged once"
        world.routes.broken = ""
        world.store.down = "disk full"
        await async_wait_until(lambda: bot.last_error == "disk full")
        world.store.down = ""
        await async_wait_until(lambda: bool(world.chat.threads) and not bot.inbox.open_group_count)
        assert not bot.last_error
        for number in range(6):  # several groups at the same time, each once
            await bot.enqueue(make_delivery(make_alert(instance="node-4"), group=f"g{number}"))
        await async_wait_until(lambda: len(world.chat.threads) == 7 and not bot.inbox.open_group_count)
        worker_task.cancel()
    assert len(world.diagnoser.asked) == len(world.messages) == 7


async def test_idle_bot_logs_no_lost_alerts_on_takeover(world: AlertHarness) -> None:
    idle = world.bot(bot_name="idle")
    other = world.bot(bot_name="other")
    await idle.enqueue(make_delivery(make_alert(instance="node-3")))
    with structlog.testing.capture_logs() as logged:
        async with asyncio.TaskGroup() as tasks:
            worker_task = tasks.create_task(idle.run())
            await async_wait_until(lambda: bool(world.chat.threads) and not idle.inbox.open_group_count)
            world.clock.tick(61)
            idle.wake.set()
            await async_wait_until(lambda: not idle.wake.is_set())
            await other.enqueue(make_delivery(make_alert(instance="node-4"), group="other"))
            assert await other.inbox.claim("other", world.clock.now())
            await other.run_once()
            await asyncio.sleep(0.05)
            worker_task.cancel()
    assert not [entry for entry in logged if entry["event"] == "alerts.lost"]
    assert len(world.diagnoser.asked) == len(world.chat.posts) == 2


async def test_bot_cancelled_while_giving_up_its_alerts_still_stops(world: AlertHarness) -> None:
    """It is cancelled while it is still releasing the alerts that another bot has taken over."""
    reading = asyncio.Event()
    cleanup_started = asyncio.Event()
    cleanup_allowed = asyncio.Event()

    async def block(_request: RunRequest, _on_progress: object) -> Report:
        try:
            reading.set()
            await asyncio.Event().wait()
        finally:
            cleanup_started.set()
            await cleanup_allowed.wait()
        raise AssertionError("nobody sets the event")

    stalled_bot = world.bot(bot_name="asleep", operations=SimpleNamespace(diagnose=block))
    other = world.bot(bot_name="other")
    await stalled_bot.enqueue(make_delivery(make_alert(instance="node-3")))
    async with asyncio.timeout(10), asyncio.TaskGroup() as tasks:
        worker_task = tasks.create_task(stalled_bot.run())
        await reading.wait()
        world.clock.tick(61)
        assert await other.inbox.claim("other", world.clock.now())
        stalled_bot.wake.set()
        await cleanup_started.wait()
        worker_task.cancel()
        await asyncio.sleep(0)
        cleanup_allowed.set()
    assert not world.chat.threads
