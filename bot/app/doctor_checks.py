"""The read-only checks of `netdiag doctor`: one function per subject, each yielding findings with their remedies."""

import os
from collections import Counter
from collections.abc import AsyncIterator, Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from pathlib import Path

from bot import actions, probes
from bot.adapters.files.alerts import AlertReferences, FileAlerts, find_unknown_names
from bot.adapters.files.inventory import load_inventory
from bot.adapters.files.on_call import FileOnCall
from bot.adapters.files.playbooks.folders import PlaybookFolders
from bot.adapters.files.playbooks.load import load_playbooks
from bot.adapters.files.playbooks.packs import describe_origin, read_layers
from bot.adapters.files.policy import FilePolicy
from bot.adapters.files.source import PartlyValid, list_names
from bot.adapters.files.sweeps import FILE as SWEEPS
from bot.adapters.files.sweeps import FileSweepConfig
from bot.app import check_hosts
from bot.app.doctor_changes import check_changes, check_gate, list_needed_files
from bot.app.doctor_finding import (
    DoctorFinding,
    DoctorState,
    convert_row,
    describe_forbidden,
    is_forbidden,
    name_command,
    name_user,
)
from bot.app.doctor_running import check_bot
from bot.app.doctor_store import AUDIT_STATES, GIGA, LOW_DISK_SPACE, MEGA, check_store
from bot.app.on_call import check_on_call, connect_pagerduty
from bot.app.people import list_gaps
from bot.core.change.notices import NoticeRules, OnCallKind
from bot.core.change.policy import Policy, unmatched_terms
from bot.core.errors import ConfigError, NetdiagError
from bot.core.hosts.host import HostFailure, Inventory
from bot.core.path.expected import read_expected_paths
from bot.core.playbook.expects import find_misfits
from bot.core.playbook.playbook import Playbook
from bot.core.report.order import describe_packs
from bot.core.sweep.sweep import SweepConfig
from bot.core.text import format_count
from bot.engine.ports.store import JournalDown
from bot.settings import Settings

__all__ = [
    "AUDIT_STATES",
    "CHECKS",
    "GIGA",
    "LOW_DISK_SPACE",
    "MEGA",
    "SKEW_ALLOWED",
    "DoctorCheck",
    "DoctorFinding",
    "DoctorState",
    "Installation",
    "run_checks",
]

SKEW_ALLOWED = 5.0  # seconds: a host compares the deadline of a change, set by the bot's clock, with its own clock


class Installation:
    """What is checked. Each file is read once, for all checks that need it. Reading one raises ConfigError."""

    def __init__(self, settings: Settings, target: str = "none", *, running: bool = False) -> None:
        self.settings, self.target, self.running = settings, target, running

    @cached_property
    def inventory(self) -> Inventory:
        return load_inventory(self.settings.inventory, self.settings.own_files)

    @cached_property
    def playbooks(self) -> Mapping[str, Playbook]:
        return load_playbooks(self.settings.playbooks, probes.catalog(), actions.catalog())

    @cached_property
    def gate_files(self) -> dict[str, set[str]]:
        with suppress(ConfigError):  # the playbook check reports it
            return list_needed_files(self.playbooks.values())
        return list_needed_files(())

    @cached_property
    def policy(self) -> FilePolicy:
        return FilePolicy(self.settings.own_files)

    @cached_property
    def sweeps(self) -> FileSweepConfig:
        return FileSweepConfig(self.settings.own_files, self.inventory, self.playbooks, self.policy.policy)


DoctorCheck = Callable[[Installation], AsyncIterator[DoctorFinding]]


async def run_checks(settings: Settings, target: str, *, running: bool = False) -> list[DoctorFinding]:
    """Run all checks; one that fails becomes a finding. `running` also compares the files with the running bot's."""
    place = Installation(settings, target, running=running)
    found: list[DoctorFinding] = []
    for name, subject in CHECKS.items():
        try:
            async for item in subject(place):
                found.append(replace(item, check=name))  # noqa: PERF401 - what was found before an error counts
        except (NetdiagError, JournalDown, OSError) as error:
            found.append(replace(_describe_failure(name, error, found, settings), check=name))
    return found


def _describe_failure(
    name: str, error: Exception, before: Sequence[DoctorFinding], settings: Settings
) -> DoctorFinding:
    what = f"{error.filename}: {error.strerror}" if isinstance(error, OSError) and error.filename else str(error)
    problem = error.parts[0] if isinstance(error, NetdiagError) and error.parts else what
    if told := next((item for item in before if item.detail in (what, problem)), None):
        return DoctorFinding(name, "unknown", f"not checked because of the error in {told.about}")
    if is_forbidden(error):
        return describe_forbidden(name, problem, settings)
    return DoctorFinding(name, "fault", what, error.instead if isinstance(error, PartlyValid) else "")


async def _check_settings(place: Installation) -> AsyncIterator[DoctorFinding]:
    unread = place.settings.unread
    closed = place.settings.denied if os.geteuid() else ()
    if closed:
        told = f"{', '.join(closed)}: {name_user(os.geteuid())} may not read them"
        remedy = "the bot receives them from its systemd unit; to check them, run as root"
        yield DoctorFinding("secrets", "unknown", told, remedy, name_command(place.settings, "sudo netdiag doctor"))
    for name, why in unread.items():
        if name not in closed:
            yield DoctorFinding("secrets", "fault", why, "create the file, or remove the setting")


async def _check_files(place: Installation) -> AsyncIterator[DoctorFinding]:
    settings, inventory = place.settings, place.inventory
    paths = sum(map(len, read_expected_paths(inventory).values()))
    expected = f", {format_count(paths, 'expected path')}" if inventory.expect else ""
    yield DoctorFinding(
        "inventory", "ok", f"{format_count(len(inventory.hosts), 'host')}{expected} in {settings.inventory}"
    )
    if inventory.notes:
        told = (
            f"{format_count(len(inventory.notes), 'note')} about ignored content, starting with: {inventory.notes[0]}"
        )
        yield DoctorFinding("inventory", "skipped", told, "list them all", "netdiag hosts")
    with suppress(ConfigError):  # the check of the playbooks reports it
        for fault in find_misfits(inventory, place.playbooks.values()):
            yield DoctorFinding("inventory", "fault" if fault.wrong else "skipped", fault.what, fault.remedy)


async def _check_playbooks(place: Installation) -> AsyncIterator[DoctorFinding]:
    for broken in (*probes.list_broken_packages(), *actions.list_broken_packages()):
        yield DoctorFinding("packages", "fault", broken, "correct or remove the package; the rest of netdiag works")
    for note in (*probes.list_shadowed(), *actions.list_shadowed()):
        yield DoctorFinding("packages", "skipped", note, "rename it in the package to use both")
    folders, playbooks = PlaybookFolders.of(place.settings.playbooks), place.playbooks.values()
    origins = Counter(describe_origin(Path(playbook.file), folders) for playbook in playbooks)
    told = [", ".join(f"{count} of {origin}" for origin, count in origins.items())]
    shadowed = {name for playbook in playbooks for name in playbook.shadowed}
    told += describe_packs(
        [*(playbook.name for playbook in playbooks if playbook.replaces), *sorted(shadowed)],
        {name: value for playbook in playbooks for name, value in playbook.tuned.items()},
    )
    yield DoctorFinding("playbooks", "ok", "; ".join([*told, *read_layers(folders).notes()]))


async def _check_policy(place: Installation) -> AsyncIterator[DoctorFinding]:
    policy = place.policy.policy()
    if policy.empty:
        if any(one.exists() for one in place.policy.files()):  # never a command that replaces what somebody wrote
            yield DoctorFinding("policy", "fault", policy.empty, "`netdiag manual approval` explains the file")
            return
        command = name_command(place.settings, "netdiag init")
        yield DoctorFinding("policy", "fault", policy.empty, "create it interactively", command)
        return
    yield DoctorFinding("policy", "ok", f"people: {len(policy.people)}, rules: {len(policy.rules)}")
    for gap in dict.fromkeys(list_gaps(policy)):
        yield DoctorFinding("policy", "skipped", gap, "add a user with `netdiag people add`")
    remedy = "correct the selector: as written, it neither selects nor excludes any host"
    with suppress(ConfigError):  # the check of the inventory reports it
        for term in unmatched_terms(policy, place.inventory):
            yield DoctorFinding("policy", "fault", term, remedy)


async def _check_notices(place: Installation) -> AsyncIterator[DoctorFinding]:
    settings, policy = place.settings, place.policy
    rules = FileOnCall(settings.own_files, policy.policy).load()
    if not rules.on_call:
        said = "not configured: the first three members of a rule's group are asked to approve, then the next three"
        yield DoctorFinding("on call", "skipped", said, "write `on_call` in oncall.yaml; see `netdiag manual approval`")
        return
    yield DoctorFinding("on call", "ok", f"{format_count(len(rules.on_call), 'group')} in {settings.own_files}")
    has_slack = settings.slack_bot_token is not None and settings.slack_app_token is not None
    kinds = [OnCallKind.PAGERDUTY, *([] if has_slack else [OnCallKind.SLACK])]
    for kind in kinds:
        async for row in check_on_call(rules, policy.policy(), kind, connect_pagerduty(settings).get(kind)):
            yield convert_row(row)


async def _check_sweeps(place: Installation) -> AsyncIterator[DoctorFinding]:
    there = any(file.exists() for file in list_names(place.settings.own_files, SWEEPS))
    plan = place.sweeps.load() if there else SweepConfig()  # without the file, it needs no inventory
    if not plan.sweeps:
        remedy = "to diagnose hosts on a schedule, create sweeps.yaml; see `netdiag manual sweeps`"
        yield DoctorFinding("sweeps", "skipped", "none configured", remedy)
        return
    mute = [name for name, sweep in plan.sweeps.items() if not sweep.channel]
    posted = f", {len(mute)} of them without a channel ({', '.join(mute)})" if mute else ""
    yield DoctorFinding("sweeps", "ok", f"{len(plan.sweeps)} in {place.settings.own_files}{posted}")


async def _check_hosts(place: Installation) -> AsyncIterator[DoctorFinding]:
    if place.target == "none":
        yield DoctorFinding("hosts", "skipped", "not checked, because the target is none")
        return
    for name, result in await check_hosts(place.settings, place.target, lambda _done, _total, _host: None):
        if isinstance(result, HostFailure):
            yield DoctorFinding(name, "unknown", f"{result.cause}: {result.reason}", result.remedy)
        elif not result.root:
            yield DoctorFinding(name, "fault", f"no root: {result.root_reason}", result.root_remedy)
        elif abs(result.clock_skew) > SKEW_ALLOWED:
            remedy = "synchronise its clock (chrony, systemd-timesyncd); until then the host may refuse changes"
            yield DoctorFinding(name, "fault", f"clock is off by {result.clock_skew:+.1f} s", remedy)
        else:
            summary = f"round trip {result.warm * 1000:.0f} ms, clock offset {result.clock_skew:+.2f} s"
            problems = list(check_gate(name, result.gate, place.gate_files)) if result.gate else []
            broken = any(finding.state == "fault" for finding in problems)
            for finding in (*problems, *(() if broken else check_changes(name, result, summary))):
                yield finding


async def _check_slack(place: Installation) -> AsyncIterator[DoctorFinding]:
    settings = place.settings
    missing = [name for name in ("slack_bot_token", "slack_app_token") if getattr(settings, name) is None]
    if missing:
        if missing[0] not in settings.unread:
            remedy = "set it to use netdiag in Slack; see `netdiag manual setup`"
            yield DoctorFinding("slack", "skipped", f"NETDIAG_{missing[0].upper()} is not set", remedy)
        return
    from bot.app.doctor_slack import check_slack  # noqa: PLC0415 - Slack's libraries load only when needed

    try:
        policy = place.policy.policy()
        rules = FileOnCall(settings.own_files, place.policy.policy).load()
    except ConfigError:  # their own checks report it
        policy, rules = Policy(), NoticeRules()
    async for finding in check_slack(settings, policy, rules, {**_sweep_channels(place), **_alert_channels(settings)}):
        yield finding


def _sweep_channels(place: Installation) -> Mapping[str, str]:
    try:
        plan = place.sweeps.load()
    except ConfigError:
        return {}
    first = {sweep.channel: sweep.name for sweep in reversed(list(plan.sweeps.values())) if sweep.channel}
    return {f"channel of sweep {name}": channel for channel, name in first.items()}


def _alert_channels(settings: Settings) -> Mapping[str, str]:
    if settings.http_listen is None:
        return {}
    try:
        routes = FileAlerts(settings.own_files).routing().routes
    except ConfigError:
        return {}
    first = {route.channel: route.name for route in reversed(routes)}
    return {f"channel of alerts ({name})": channel for channel, name in first.items()}


async def _check_http(place: Installation) -> AsyncIterator[DoctorFinding]:
    from bot.adapters.http import parse_address  # noqa: PLC0415 - a server's libraries load only when needed

    settings = place.settings
    if settings.http_listen is None:
        remedy = "set http_listen, for example to 127.0.0.1:9180; see `netdiag manual monitoring`"
        state: DoctorState = "fault" if settings.alerts_token is not None else "skipped"
        unheard = "; alerts.yaml has no effect" if FileAlerts(settings.own_files).there else ""
        yield DoctorFinding("http", state, f"no HTTP address is set for alerts, metrics and health{unheard}", remedy)
        return
    host, port = parse_address(settings.http_listen)
    everybody = host not in ("127.0.0.1", "::1", "localhost") and settings.metrics_token is None
    note = "; anyone who can connect can read the metrics (metrics_token is not set)" if everybody else ""
    yield DoctorFinding("http", "ok", f"{host} port {port}{note}")


async def _check_alerts(place: Installation) -> AsyncIterator[DoctorFinding]:
    settings = place.settings
    routes = FileAlerts(settings.own_files)
    routing = routes.routing()
    if not routes.there:
        # The shipped settings have a token, so a token does not show that anybody wants alerts.
        remedy = "write alerts.yaml to receive alerts; see `netdiag manual alerts`"
        yield DoctorFinding("alerts", "skipped", "no alerts.yaml in the inventory directory", remedy)
        return
    if settings.alerts_token is None and settings.http_listen is not None and "alerts_token" not in settings.unread:
        yield DoctorFinding(
            "alerts", "fault", "alerts_token is not set: every alert is refused", "set it; see `netdiag manual alerts`"
        )
    faults = list(find_unknown_names(routing, AlertReferences(place.policy.policy().people, place.playbooks)))
    for fault in faults:
        yield DoctorFinding(
            "alerts",
            "fault",
            fault,
            "correct the name: until then, these alerts are not diagnosed or their fixes cannot be approved",
        )
    if not faults:
        yield DoctorFinding("alerts", "ok", format_count(len(routing.routes), "route"))


CHECKS: dict[str, DoctorCheck] = {
    "settings": _check_settings,
    "inventory": _check_files,
    "playbooks": _check_playbooks,
    "policy": _check_policy,
    "on call": _check_notices,
    "sweeps": _check_sweeps,
    "store": lambda place: check_store(place.settings),
    "bot": lambda place: check_bot(place.settings, compare=place.running),
    "http": _check_http,
    "alerts": _check_alerts,
    "slack": _check_slack,
    "hosts": _check_hosts,
}
