"""One or more complete bots on one store, the local Slack, and hosts that keep one value each in a file.

Only SSH, the probes and the pace are replaced. Changes run the real host program in a local sh.
"""

import asyncio
import re
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import pytest
import yaml

from bot.adapters.slack.receipts import CardReceipt
from bot.app import App, open_app, wiring
from bot.app.serve import run_bot
from bot.core.change.approval import ChangeRecord
from bot.core.change.guide import Guide
from bot.core.hosts.host import Host
from bot.core.report.report import Status
from bot.core.visit.snapshot import Snapshot
from bot.engine.comeback import Pauses
from bot.engine.faults.host_states import read_host_states
from bot.settings import Settings, load_settings
from netdiag_demo.slack import LocalSlack, StoredMessage
from tests.adapters.slack.test_live import actions, quick_queue
from tests.chaos.bot import Clock
from tests.fakes.remedy import VALUES, World, read_values

HOSTS = ("node-1", "node-2", "node-3")
HARM, RELIEF = "shop is serving an old value", "shop is serving the new value"
TOKEN = "s3cret-of-alertmanager"
TTL = 120
PLAYBOOKS = {
    "values": f"""
name: values
title: Values
about: Is the value right?
probes: [values]
findings:
  - id: value-wrong
    each: values.rows
    as: v
    when: v.served != "new"
    severity: critical
    scope: {{name: v.name}}
    evidence: {{served: v.served}}
    say: "it serves {{v.served}}"
    because: The value is wrong.
    harm: {HARM}
    relief: {RELIEF}
    offer: [{{action: value.set, with: {{value: new}}}}]
""",
    "dns": """
name: dns
title: DNS
about: Is there a value at all?
probes: [values]
findings:
  - id: no-value
    each: values.rows
    as: v
    when: v.served == ""
    severity: warning
    scope: {name: v.name}
    evidence: {served: v.served}
    say: it serves nothing
    because: The value is missing.
""",
}
PACE = {
    "bot.adapters.slack.outbound.change_cards.POLL_INTERVAL": 0.2,
    "bot.adapters.slack.outbound.approver_notices.POLL_INTERVAL": 0.4,
    "bot.adapters.slack.outbound.verdicts.FAULTS_INTERVAL": 0.4,
    "bot.adapters.slack.app.RENEWAL": 0.5,
    "bot.adapters.slack.session.CallQueue": lambda: quick_queue(100),
}


class Hosts:
    """Serves as the bot's shell and as its observer."""

    kubernetes = None

    def __init__(self, root: Path, clock: Clock) -> None:
        self.clock, self.probes = clock, {"values": VALUES}
        self.worlds = {name: World(root / name) for name in HOSTS}
        self.layout = self.worlds[HOSTS[0]].host.layout
        self.before_change: Callable[[str], object] = lambda _host: None

    async def look(self, host: Host, _names: object) -> Snapshot:
        return replace(self.worlds[host.name].snapshot(), host=host.name)

    observe = glance = look

    def plan(self, params: Any, seen: Snapshot) -> Any:
        return self.worlds[seen.host].actions["value.set"].plan(params, seen)

    async def run(self, host: Host, program: str, **how: Any) -> Any:
        world, now = self.worlds[host.name], int(time.time())
        own = world.host.layout
        program = program.replace(self.layout.ledger, own.ledger).replace(self.layout.lock, own.lock)
        # the bot's clock may be ahead, and the host refuses a skewed one
        program, applies = re.subn(r"BOT_NOW=\d+\n", f"BOT_NOW={now}\n", program)
        if applies:
            self.before_change(host.name)
        return await world.shell.run(host, program, **how)

    async def close(self) -> None:
        """There is no connection to close."""

    def certificates(self) -> dict[str, tuple[int, int]]:
        return {}

    def value(self, host: str) -> str:
        return self.worlds[host].host.now_is

    def write(self, host: str, value: str) -> None:
        self.worlds[host].host.value.write_text(f"{value}\n")


@dataclass
class RunningBot:
    app: App
    stop: asyncio.Event
    task: "asyncio.Task[None]"


@dataclass
class Team:
    """The bots, and what people do with them. Alice requests, and Bob approves."""

    root: Path
    slack: LocalSlack
    hosts: Hosts
    clock: Clock
    store: str | None
    bots: list[RunningBot] = field(default_factory=list)

    @property
    def app(self) -> App:
        return self.bots[-1].app

    def settings(self, port: int = 0) -> Settings:
        slack = self.slack
        given: dict[str, Any] = {"state": self.root / "state", "inventory": self.root / "inventory"}
        given |= {
            "slack_bot_token": slack.bot_token,
            "slack_app_token": slack.app_token,
            "slack_api_url": slack.api_url,
        }
        given |= {"http_listen": f"127.0.0.1:{port}", "alerts_token": TOKEN} if port else {}
        return load_settings(given | ({"store": self.store} if self.store else {}), environ={"HOME": str(self.root)})

    def write(self, name: str, content: object) -> None:
        (self.root / "new").write_text(yaml.safe_dump(content, sort_keys=False))
        (self.root / "new").replace(self.root / "inventory" / name)

    def write_policy(self, never: str = "") -> None:
        people = {name: {"slack": f"{self.slack.team_id}:{self.slack.people[name]}"} for name in ("alice", "bob")}
        risks = ["low", "medium", "high"]
        rules = [{"hosts": never, "risk": [*risks], "approve": "never"}] if never else []
        ask = {"hosts": "all", "risk": risks, "approve": {"people": 1, "from": ["net-oncall"], "ttl": f"{TTL}s"}}
        self.write("policy.yaml", {"people": people, "groups": {"net-oncall": ["bob"]}, "rules": [*rules, ask]})

    async def start_bot(self, port: int = 0) -> None:
        stop, ready, opened = asyncio.Event(), asyncio.Event(), list[App]()

        async def run() -> None:
            try:
                async with open_app(self.settings(port), service=True) as app:
                    app.remedy.layout, app.remedy.pause = self.hosts.layout, 0.3
                    opened.append(app)
                    await run_bot(app, stop=stop, ready=ready, pauses=Pauses(0.05, 0.2))
            finally:
                ready.set()

        task = asyncio.get_running_loop().create_task(run())
        await ready.wait()
        if task.done():
            task.result()
        self.bots.append(RunningBot(opened[0], stop, task))

    async def stop_bot(self) -> None:
        bot = self.bots.pop(0)
        bot.stop.set()
        await bot.task

    async def until(self, true: Callable[[], Awaitable[Any]], seconds: float = 60) -> Any:
        end = time.monotonic() + seconds
        while not (found := await true()):
            assert time.monotonic() < end, "\n".join(message.text for message in self.messages())
            await asyncio.sleep(0.1)
        return found

    async def pass_time(self, seconds: int) -> None:
        """Move the clock in steps, so that the bots renew their leases in between."""
        for left in range(seconds, 0, -30):
            self.clock.ahead += min(left, 30)
            await asyncio.sleep(0.6 if seconds > 30 else 0)

    def messages(self) -> list[StoredMessage]:
        """Every message of the bot: in channels, threads and direct messages."""
        found = [one for channel in self.slack.desk.world.messages.values() for one in channel]
        return [one for one in found if one.blocks]

    def channel_messages(self) -> list[StoredMessage]:
        """The bot's messages without the direct messages, which have copies of the approval cards."""
        return [one for one in self.messages() if not one.channel.startswith("D")]

    async def shown(self, *words: str) -> StoredMessage:
        """Wait for a message with all these words."""

        async def find() -> StoredMessage | None:
            return next((one for one in self.messages() if all(word in read(one) for word in words)), None)

        found: StoredMessage = await self.until(find)
        return found

    async def type(self, command: str) -> None:
        self.clock.ahead += 1  # changes and reports have their times in whole seconds
        assert (await self.slack.command("alice", "#netops", f"/netdiag {command}")).ok

    async def changes(self, *states: str) -> Sequence[ChangeRecord]:
        return await self.app.journal.list(states=states)

    async def pending(self) -> ChangeRecord:
        found: Sequence[ChangeRecord] = await self.until(lambda: self.changes("pending"))
        return found[0]

    async def card(self, record: ChangeRecord) -> StoredMessage | None:
        receipt = await CardReceipt.of(self.app.journal, record.change.id)
        return self.slack.message(receipt.channel, receipt.ts) if receipt and receipt.ts else None

    async def press(self, person: str, record: ChangeRecord, action: str) -> None:
        async def offered() -> StoredMessage | None:
            return card if (card := await self.card(record)) and action in actions(card) else None

        card = await self.until(offered)
        [control] = [one for row in card.blocks for one in row.get("elements", ()) if one.get("action_id") == action]
        self.clock.ahead += 1
        value = control["options"][0]["value"] if "options" in control else None
        assert (await self.slack.click(person, card.channel, card.ts, action, value)).ok

    async def approve(self) -> ChangeRecord:
        record = await self.pending()
        await self.press("bob", record, "change.approve")
        return record

    async def status(self, host: str) -> Status | None:
        app = self.app
        state = (await read_host_states(app.journal.history, app.plans.plan().sweeps, [host], app.journal)).get(host)
        return state.status if state else None


def read(message: StoredMessage) -> str:
    """All text of a message, without its formatting."""

    def texts(part: Any) -> str:
        if isinstance(part, dict):
            return part["text"] if isinstance(part.get("text"), str) else texts(list(part.values()))
        return "".join(map(texts, part)) if isinstance(part, list | tuple) else ""

    return f"{message.text}\n{texts(message.blocks)}"


@asynccontextmanager
async def open_team(root: Path, store: str | None = None, bots: int = 1, port: int = 0) -> AsyncIterator[Team]:
    clock = Clock()
    hosts = Hosts(root, clock)
    action = hosts.worlds[HOSTS[0]].actions["value.set"]
    known = {"value.set": replace(action, plan=hosts.plan, guide=Guide("low", {"value": "new"}))}
    playbooks = {name: read_values(text, known) for name, text in PLAYBOOKS.items()}
    with pytest.MonkeyPatch.context() as patch:
        for name, value in PACE.items():
            patch.setattr(name, value)
        for name, made in (
            ("SystemClock", clock),
            ("HostShell", hosts),
            ("Observer", hosts),
            ("load_playbooks", playbooks),
        ):
            patch.setattr(wiring, name, lambda *_given, made=made, **_named: made)
        patch.setattr("bot.actions.catalog", lambda: known)
        async with await LocalSlack.start(rates=False) as slack:
            team, channel = Team(root, slack, hosts, clock, store), slack.channels["netops"]
            (root / "inventory").mkdir()
            team.write("hosts.yaml", {"hosts": {name: {"address": "127.0.0.1"} for name in HOSTS}})
            team.write("alerts.yaml", {"channel": channel, "owner": "alice", "repeat_interval": "1m", "default": {}})
            sweep = {"cron": "0 0 29 2 *", "target": "all", "channel": channel, "owner": "alice"}
            team.write("sweeps.yaml", {"sweeps": {"fleet": sweep}})
            team.write_policy()
            try:
                for number in range(bots):
                    await team.start_bot(port + number if port else 0)
                yield team
            finally:
                slack.faults.disarm()
                while team.bots:
                    await team.stop_bot()
                for world in hosts.worlds.values():
                    world.host.stop_reverts()
