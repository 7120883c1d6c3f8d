"""What an alert does to users is heard once: on a phone, while it is true, however many alerts tell of it."""

from dataclasses import dataclass, field
from typing import Any

from bot.adapters.slack.outbound.api import PostedMessage
from bot.adapters.slack.outbound.change_cards import ChangeCards
from bot.adapters.slack.outbound.sweep_messages import SlackSweepMessages
from bot.core.audit import AuditEvent
from bot.core.change.approval import ChangeRecord, ChangeState, Effect
from bot.core.report.report import HostReport, Status
from bot.engine.change.propose import proposal_of_record
from bot.engine.ports.chat import MessageLocation
from tests import phrases
from tests.adapters.slack.fake_slack import finding, host, report, sick
from tests.adapters.slack.test_live import Bot, actions
from tests.fakes.approval import change
from tests.fakes.journal import MemoryJournal
from tests.fakes.notifications import said
from tests.fakes.remedy import Killed

EVENTS = [AuditEvent("ChangeProposed", "alert:net", "2030-05-13T09:00:00Z")]
HARMED = "node-3: nginx is dropping about 40 connections/s."


@dataclass
class Alerts:
    """Alerts in one channel. `left` is how many new messages it may get."""

    bot: Bot
    left: int = 10
    claimed: set[str] = field(default_factory=set)

    async def fire(self, name: str) -> MessageLocation:
        receipt = await self.bot.front.herald.say(
            "C0NETOPS", f"alert:{name}", f"▲ 1 alert firing: {name}", [f"firing: {name}"]
        )
        assert receipt is not None
        return receipt

    async def resolve(self, name: str) -> None:
        assert await self.bot.front.herald.say(
            "C0NETOPS", f"alert:{name}", f"✔ resolved: {name}", [], f"Resolved: {name}"
        )

    async def diagnose(self, receipt: MessageLocation, run: str, *hosts: HostReport) -> None:
        async def claim() -> bool:
            allowed = run in self.claimed or len(self.claimed) < self.left
            self.claimed |= {run} if allowed else set()
            return allowed

        target = ",".join(one.host for one in hosts)
        assert await self.bot.front.herald.diagnosed(receipt, report(*hosts, run=run, target=target), claim)

    @property
    def told(self) -> list[str]:
        """The texts of the channel: posted last, shown last."""
        return [message.text for message in self.bot.slack.messages("#netops")]


def shown(bot: Bot, text: str) -> str:
    """The message of the channel whose notification begins with this text, as it is read."""
    [message] = [one for one in bot.slack.messages("#netops") if one.text.startswith(text)]
    return said(message)


async def test_critical_harm_is_a_message_of_its_own_that_follows_the_truth(bot: Bot) -> None:
    alerts = Alerts(bot)
    receipt = await alerts.fire("Errors")
    await bot.desk.propose("carol", "r9", id="c0alert00", fingerprint="accept-queue-overflow")
    for _ in range(2):
        await alerts.diagnose(receipt, "r9", sick())
    alert, harm = bot.slack.messages("#netops")
    assert harm.text == f"{HARMED} {phrases.FIX_AWAITS_APPROVAL}."
    assert actions(harm) == ["run.evidence", "run.again", "expected.open"]
    assert said(alert) == "▲ 1 alert firing: Errors firing: Errors node-3: See the diagnosis"
    assert f"p{harm.ts.replace('.', '')}" in str(alert.blocks)
    assert (await bot.card("c0alert00")).thread_ts == harm.ts

    await alerts.resolve("Errors")
    assert shown(bot, "node-3: the alert is no longer firing.").count(f"{phrases.PAST_IMPACT}: nginx is dropping") == 1
    await bot.front._cards.verdicts.compare(report(sick(), run="r8"), PostedMessage("C0NETOPS", "9.9"))
    assert alerts.told[1].startswith(HARMED), "a sweep found that it is still so"
    await alerts.resolve("Errors")
    await alerts.fire("Errors")
    assert alerts.told == ["▲ 1 alert firing: Errors", f"{HARMED} {phrases.FIX_AWAITS_APPROVAL}."]

    well = host(healthy=("accept-queue-overflow",))
    await alerts.diagnose(receipt, "r10", well)
    assert alerts.told[1].startswith("node-3: nginx accepts every connection again.")
    await alerts.diagnose(await alerts.fire("Again"), "r11", sick())
    assert alerts.told[3].startswith(HARMED), "it came back, which is news"


async def test_a_storm_of_alerts_is_one_message_for_each_harm(bot: Bot) -> None:
    alerts = Alerts(bot)
    for number in range(6):
        receipt, name = await alerts.fire(f"Errors{number}"), f"node-{number % 4}"
        if number < 4:  # after that, the same host again: its fix waits already
            made = change(id=f"c-{name}", host=name, fingerprint="accept-queue-overflow")
            record = ChangeRecord(change=made, digest=made.digest, state=ChangeState.PENDING, run=f"r{number}")
            await bot.journal.create(record, EVENTS)
        proposed = proposal_of_record(bot.journal.records[f"c-{name}"])
        await alerts.diagnose(receipt, f"r{number}", sick(name).model_copy(update={"proposals": (proposed,)}))
    assert len(alerts.told) == 7
    harm = shown(bot, "4 hosts: nginx is dropping about 40 connections/s. 4 fixes need approval.")
    assert "On node-0, node-1, node-2, node-3." in harm
    assert len(bot.slack.thread("#netops", bot.slack.messages("#netops")[1].ts)) == 4
    for record in list(bot.journal.records.values()):
        cured = record.model_copy(update={"state": ChangeState.DONE, "effect": Effect.RESOLVED})
        bot.journal._put(cured, EVENTS)
    bot.front._cards.wake.set()
    await bot.slack.until(lambda: "and 1 more: fixed. nginx accepts every connection again" in " ".join(alerts.told))

    other = finding("syn-flood", fingerprint="syn", harm="shop refuses every client")
    receipt = await alerts.fire("Refused")
    await alerts.diagnose(receipt, "r20", host("node-0", Status.CRITICAL, findings=(other,)))
    assert alerts.told[-1].startswith("node-0: shop refuses every client.")


async def test_the_diagnosis_stands_in_the_alert_over_the_limit_and_where_the_channel_knows_it(bot: Bot) -> None:
    alerts = Alerts(bot, left=0)
    receipt = await alerts.fire("Errors")
    await alerts.diagnose(receipt, "r9", sick())
    alerts.left = 10
    await alerts.diagnose(receipt, "r9", sick())
    assert [text.startswith(HARMED) for text in alerts.told] == [True]
    await alerts.diagnose(await alerts.fire("Later"), "r10", sick())
    assert alerts.told[1:] == ["▲ 1 alert firing: Later", f"{HARMED} {phrases.FIX_MANUALLY}."], "nobody had heard it"

    bot.desk.hosts = (sick("node-1"),)
    await bot.slack.command("alice", "#netops", "/netdiag node-1")
    await bot.card("c10aaaa")
    await alerts.diagnose(await alerts.fire("Asked"), "r11", sick("node-1"))
    assert [text.partition(":")[0] for text in alerts.told[3:]] == ["node-1", "node-1"]


async def test_harm_is_told_while_its_alert_waits_for_room(bot: Bot) -> None:
    alerts = Alerts(bot)
    await alerts.diagnose(MessageLocation("C0NETOPS", ""), "r8", host("node-1"))
    await alerts.diagnose(MessageLocation("C0NETOPS", ""), "r9", sick())
    assert [text.startswith(HARMED) for text in alerts.told] == [True]
    await alerts.diagnose(await alerts.fire("Errors"), "r9", sick())
    assert len(alerts.told) == 2
    assert "node-3: See the diagnosis" in shown(bot, "▲ 1 alert firing: Errors")


class Mortal:
    """A store, and a process that dies right after its n-th write."""

    def __init__(self, journal: MemoryJournal, left: int) -> None:
        self.journal, self.left = journal, left

    def __getattr__(self, name: str) -> Any:
        return getattr(self.journal, name)

    async def replace(self, *value: Any) -> None:
        await self.journal.replace(*value)
        self.left -= 1
        if not self.left:
            raise Killed("after a write")


async def test_killed_after_any_write_the_harm_is_told_once(bot: Bot) -> None:
    alerts, api = Alerts(bot, left=100), bot.front._api
    writes, died = 0, True
    while died:
        writes += 1
        harm = f"{'shop' * writes} is slow"  # another one each time: the same would join the message before
        seen = host(status=Status.CRITICAL, findings=(finding(harm=harm),))
        receipt, journal = await alerts.fire("Errors"), Mortal(bot.journal, writes)
        bot.front.herald = SlackSweepMessages(api, journal, ChangeCards(api, journal, bot.clock))
        try:
            await alerts.diagnose(receipt, f"r{writes}", seen)
            died = False
        except Killed:
            bot.front.herald = SlackSweepMessages(api, bot.journal, bot.front._cards)
            await alerts.diagnose(receipt, f"r{writes}", seen)
        assert [text for text in alerts.told if harm in text] == [f"node-3: {harm}. {phrases.FIX_MANUALLY}."], writes
    assert writes > 8, "there is something to die at"
