"""Runs the bot: Slack, approved changes, sweeps, alerts and HTTP, until it is stopped."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping, Sequence
from contextlib import asynccontextmanager, suppress
from functools import partial

from bot.adapters.files.alerts import FileAlerts
from bot.adapters.http.health import ReadinessCheck
from bot.adapters.slack import Catalog, SlackFront, SlackTuning, create_slack_clients
from bot.adapters.slack.app import SlackParts
from bot.adapters.slack.command import Command, CommandWord
from bot.adapters.slack.outbound.on_call import SlackUsergroups
from bot.adapters.slack.outbound.silent_channels import ChannelUse, SilentChannels
from bot.app.bot_name import hold_bot_name
from bot.app.http import serve_http
from bot.app.on_call import connect_pagerduty
from bot.app.readiness import describe_file_error, file_checks, find_store_trouble
from bot.app.running import report_running
from bot.app.this_machine import resolve_name
from bot.app.upkeep import create_upkeep, describe_upkeep
from bot.app.wiring import App, keep_store
from bot.core.change.action_help import describe_action
from bot.core.change.approvers import find_slack_id
from bot.core.change.notices import OnCallKind
from bot.core.change.policy import slack_usergroups
from bot.core.change.wish import ChangeWish, read_wish
from bot.core.faults.silence import parse_silence
from bot.core.hosts.selector import select_hosts
from bot.core.live_mapping import LiveMapping
from bot.core.people import Actor
from bot.core.report.request import RunRequest
from bot.core.timeline.timeline import Timeline, parse_moment
from bot.core.trends.finding_index import index_findings
from bot.core.trends.host_history import titles_by_measure
from bot.engine.alert.addresses import HostAddresses
from bot.engine.alert.worker import AlertWorker
from bot.engine.change.ask import find_hosts
from bot.engine.change.channels import HostChannels
from bot.engine.change.notices import NoticeService
from bot.engine.comeback import Comeback, Pauses
from bot.engine.diagnosis.run import plan_run
from bot.engine.faults.by_hand import list_faults_by_hand
from bot.engine.faults.host_states import read_host_states
from bot.engine.sweep.commands import SweepCommands
from bot.engine.sweep.scheduler import Scheduler
from bot.engine.trends.history_picture import HistoryRenderer

SLACK_GRACE = 15.0
"""Seconds that sweeps and alerts wait for Slack at startup, so that their first messages can be posted."""


async def run_bot(
    app: App,
    *,
    stop: asyncio.Event,
    ready: asyncio.Event,
    reload: asyncio.Event | None = None,
    pauses: Pauses | None = None,
) -> None:
    """Serve Slack, apply approved changes, run sweeps and receive alerts until `stop` is set.

    `ready` is set once Slack connects, and `reload` forces a reload of all files. An unavailable dependency is retried
    after `pauses` while the rest keeps working. Raises ConfigError if the settings or the store are unusable.
    """
    with hold_bot_name(app.settings.state) as name:
        await _run_parts(app, name, stop, ready, reload or asyncio.Event(), pauses or Pauses())


async def _run_parts(  # noqa: PLR0917 - as for `run_bot`
    app: App, name: str, stop: asyncio.Event, ready: asyncio.Event, reload: asyncio.Event, pauses: Pauses
) -> None:
    from bot.adapters.chart import ChartPainter  # noqa: PLC0415 - load the drawing library only when needed

    settings = app.settings
    assert settings.slack_bot_token is not None
    assert settings.slack_app_token is not None
    policy = app.policy
    store, http = Comeback("store", pauses), Comeback("http", pauses)
    app.files.begin()
    api, directory = create_slack_clients(
        settings.slack_bot_token.get_secret_value(),
        settings.slack_app_token.get_secret_value(),
        settings.slack_api_url,
        lambda: slack_usergroups(policy.policy()),
        lambda method, outcome: app.meter.count("slack_calls", method=method, outcome=outcome),
    )
    app.directory.others["slack"] = directory
    catalog = Catalog(
        hosts=app.inventory.hosts,
        groups=app.inventory.groups,
        playbooks=LiveMapping(lambda: {name: playbook.title for name, playbook in app.desk.playbooks.items()}),
        inventory=app.inventory,
        actions={name: describe_action(action) for name, action in app.remedy.actions.items()},
        check=lambda command: check_command(app, command),
        findings=lambda: index_findings(app.desk.playbooks.values()),
    )

    async def read_status() -> Sequence[tuple[str, str]]:
        away = [("HTTP", http.trouble)] if http.trouble else []
        return (*await app.status(), *away, *await describe_upkeep(upkeep))

    painter = ChartPainter()
    parts = SlackParts(
        silences=app.silences(),
        picture=lambda host: HistoryRenderer(
            app.journal.history, painter, app.clock, measure_titles(app), picture_zone(app)
        ).picture(host),
        states=lambda hosts: read_host_states(app.journal.history, app.plans.plan().sweeps, hosts, app.journal),
        history=app.journal.history,
        by_hand=partial(list_faults_by_hand, app.journal.history, app.desk.playbooks, app.journal),
        timeline=partial(read_timeline, app),
        diff=app.read_diff,
        channels=HostChannels(app.journal.history, app.inventory, app.plans, app.alerts.current).rank,
        silent=SilentChannels(
            api,
            app.journal,
            uses=partial(list_channel_uses, app, app.alerts),
            count=lambda reason: app.meter.count("slack_unposted", reason=reason),
        ),
    )
    front = SlackFront(
        api,
        desk=app.desk,
        journal=app.journal,
        clock=app.clock,
        catalog=catalog,
        directory=directory,
        head=app.journal.head,
        status=read_status,
        tuning=SlackTuning(
            audit_channel=settings.slack_audit_channel or "", pages=settings.findings_url or "", pauses=pauses
        ),
        notices=NoticeService(
            app.journal,
            policy,
            app.on_call,
            app.clock,
            {OnCallKind.SLACK: SlackUsergroups(api), **connect_pagerduty(settings)},
        ),
        bot=name,
        parts=parts,
    )
    scheduler = Scheduler(app.sweeping(front.herald, painter))
    front.attach(sweeps=SweepCommands(scheduler.bench, lambda: scheduler))
    intake = AlertWorker(
        app.desk,
        app.journal,
        front.herald,
        app.clock,
        app.inventory,
        app.alerts,
        app.meter,
        shown=app.annals.shown,
        addresses=HostAddresses(resolve_name),
        bot=name,
    )
    upkeep = create_upkeep(app, front)

    async def find_http_trouble() -> str:
        return http.trouble

    checks: Mapping[str, ReadinessCheck] = {
        "slack": front.find_trouble,
        "store": partial(find_store_trouble, app.journal, app.clock),
        "signing_key": partial(find_key_trouble, app),
        **file_checks(app.files.sources),
        "alerts": partial(find_alert_trouble, app, intake),
    }
    async with (
        give_up_silence_on_stop(app, stop),
        serve_http(app, policy, front, intake, checks, http, upkeep=upkeep),
        asyncio.TaskGroup() as tasks,
    ):
        busy = [tasks.create_task(start_when_ready(work, ready)) for work in (scheduler.run, intake.run, upkeep.run)]
        applying = tasks.create_task(app.remedy.drive())
        busy.append(applying)
        loops = [tasks.create_task(app.files.run(reload))]
        loops.append(tasks.create_task(keep_store(app, store)))
        loops.append(tasks.create_task(report_running(app, {**checks, "http": find_http_trouble})))
        loops += [*busy, tasks.create_task(cancel_on_stop(busy, stop))]
        await front.run(stop, ready)
        for loop in loops:
            # Cancelling twice would interrupt the changes that are being applied.
            if loop is not applying or not loop.cancelling():
                loop.cancel()


def check_command(app: App, command: Command) -> None:
    """Raise RequestError if a command names hosts, playbooks or parameters that do not exist."""
    if command.word is CommandWord.SILENCE:
        select_hosts(app.inventory, parse_silence(command.rest).hosts)
    elif command.word is CommandWord.RUN:
        ask = RunRequest(Actor("slack", ""), command.target, command.playbooks, command.params)
        plan_run(app.inventory, app.desk.playbooks, ask, "", app.clock.now())
    elif command.word is CommandWord.PROPOSE:
        find_hosts(app.remedy, command.target)
        wish = ChangeWish(command.target, "".join(command.playbooks), command.params, command.rest)
        read_wish(app.remedy.actions, wish)


async def read_timeline(app: App, target: str, since: str, actor: Actor) -> Timeline:
    """The timeline of hosts since a user-entered time. Raises RequestError, ConfigError or JournalDown."""
    hosts, begin = select_hosts(app.inventory, target), parse_moment(since, app.clock.now())
    found = await app.timelines().read(hosts, begin)
    await app.log_read(actor, f"the timeline of {target}")
    return found


def list_channel_uses(app: App, routes: FileAlerts, channel: str) -> Sequence[ChannelUse]:
    sweeps = [(f"sweep {one.name}", one.owner) for one in app.plans.plan().sweeps.values() if one.channel == channel]
    alerts = [(f"alerts ({one.name})", one.owner) for one in routes.current().routes if one.channel == channel]
    policy = app.policy.current()  # the last valid version
    anybody = next(filter(None, (find_slack_id(policy, person) for person in policy.people)), "")
    return [ChannelUse(about, find_slack_id(policy, owner) or anybody) for about, owner in sweeps + alerts]


def picture_zone(app: App) -> str:
    return next((sweep.zone for sweep in app.plans.plan().sweeps.values()), "UTC")


def measure_titles(app: App) -> Mapping[str, tuple[str, str]]:
    return titles_by_measure(app.desk.playbooks.values())


async def find_key_trouble(app: App) -> str:
    return app.journal.unsigned


async def find_alert_trouble(app: App, intake: AlertWorker) -> str:
    paused = "alert processing is paused: see the log (alerts.paused)" if intake.trouble else ""
    return describe_file_error(app.alerts) or paused


async def start_when_ready(
    work: Callable[[], Awaitable[None]], ready: asyncio.Event, grace: float = SLACK_GRACE
) -> None:
    """Start `work` once Slack is connected, or after `grace` seconds: hosts must be checked even without Slack."""
    with suppress(TimeoutError):
        async with asyncio.timeout(grace):
            await ready.wait()
    await work()


async def cancel_on_stop(telling: "Sequence[asyncio.Task[None]]", stop: asyncio.Event) -> None:
    """On `stop`, start no new sweeps, alerts or changes while Slack disconnects. The next process picks them up."""
    await stop.wait()
    for task in telling:
        task.cancel()


@asynccontextmanager
async def give_up_silence_on_stop(app: App, stop: asyncio.Event) -> AsyncIterator[None]:

    async def watch() -> None:
        await stop.wait()
        await app.journal.give_up_silence()

    async with asyncio.TaskGroup() as tasks:
        watching = tasks.create_task(watch())
        yield
        watching.cancel()
