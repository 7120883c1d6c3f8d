"""Builds the timeline of hosts from the store and the audit log."""

from collections.abc import AsyncIterator, Iterator, Mapping, Sequence
from contextlib import aclosing
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from bot.core.alert.group import AlertGroup
from bot.core.audit import AuditEvent, LogNames, collect_names, name_change, name_findings
from bot.core.audit.sentences import choose_label
from bot.core.change.approval import ChangeState
from bot.core.change.change import Change
from bot.core.change.policy import Policy, find_person
from bot.core.change.wording import label_steps
from bot.core.errors import ConfigError
from bot.core.hosts.host import Host
from bot.core.hosts.selector import selector_includes
from bot.core.people import name_actor
from bot.core.status.change import NOT_STARTED, find_phase
from bot.core.status.finding import FindingState
from bot.core.sweep.run import RunPhase
from bot.core.text import format_first_names
from bot.core.timeline import events as timeline_events
from bot.core.timeline.events import TimelineEvent
from bot.core.timeline.timeline import Timeline
from bot.core.timestamps import format_utc, parse_timestamp, spell_times
from bot.core.trends.retention import Retention
from bot.engine.ports import value_kinds
from bot.engine.ports.clock import Clock
from bot.engine.ports.files import PolicySource, SweepConfigSource
from bot.engine.ports.store import FleetHistory, Journal
from bot.engine.status import read_findings
from bot.engine.trends.config_history import load_changes

LATE = timedelta(hours=1)
"""The maximum delay between an event and its audit entry: a run is logged when it ends."""
HELD_PHASES = (RunPhase.MISSED, RunPhase.FAILED)
WAITING_STATES = (ChangeState.PENDING, ChangeState.APPROVED)
MAX_RUNS = 2_000
MAX_NAMES = 12


@dataclass(frozen=True, slots=True)
class TimelineReader:
    """Reads timelines. `retention` says what the store has deleted."""

    journal: Journal
    history: FleetHistory
    policy: PolicySource
    plans: SweepConfigSource
    clock: Clock
    retention: Retention

    async def read(self, hosts: Sequence[Host], since: datetime, until: datetime | None = None) -> Timeline:
        """Raises JournalDown."""
        now = self.clock.now()
        end, known = min(until or now, now), {host.name: host for host in hosts}
        findings = await read_findings(self.history, self.journal, list(known), since)
        faults = [one.fault for one in findings if one.fault]
        logged, begins = await self._read_log(since, end)
        groups = [
            AlertGroup.model_validate(kept) for kept in await self.journal.recent(value_kinds.ALERT_GROUP, since=since)
        ]
        held = await self.history.fires(phases=HELD_PHASES, since=since, limit=MAX_RUNS)
        stored = await self._read_changes(logged)
        names = _name_changes(logged, stored, alone=len(known) == 1)
        policy, fault = self._read_policy()
        names = replace(names, findings={fault.id: fault.title for fault in faults})
        courses = [event for fault in faults for event in timeline_events.tell_fault(fault, since, end)]
        past = await self.history.events(list(known), since=since)
        changes = await load_changes(self.history, self.journal, list(known), since)
        fixes = [change for change in stored if change.later]
        events: list[TimelineEvent] = [
            *(
                event
                for host, found in changes.items()
                for event in timeline_events.list_config_events(host, found, end)
            ),
            *courses,
            *(event for host, found in past.items() for event in timeline_events.list_past_events(host, found, end)),
            *timeline_events.tell_alerts(groups, known, since, end),
            *timeline_events.tell_gaps([run for run in held if self._swept(run.sweep, hosts)], end),
            *timeline_events.tell_log(logged, known, names, lambda key: _name_person(policy, key), fixes),
        ]
        read = {name for event in logged if event.kind == "HostsRead" for name in event.data.get("hosts") or ()}
        in_short = any("all_hosts" in event.data for event in logged)  # a large run names only those that are not ok
        unread = [] if in_short else [host for host in hosts if host.name not in read]
        missing = (*self._list_forgotten(since, now, begins), *_describe_unread(unread), *fault)
        fixed = {
            ((one.fault.host,), one.fault.fingerprint)
            for one in findings
            if one.fault and one.state is FindingState.FIXED and one.fixes[0].at <= end
        }
        left = [event for event in timeline_events.list_open_faults(courses) if (event.hosts, event.key) not in fixed]
        still = timeline_events.merge_events(left, known)
        holds = [line async for line in self._describe_current_state(known, policy, names, now)] if end == now else []
        return Timeline(
            tuple(known), since, end, timeline_events.merge_events(events, known), still, tuple(holds), missing
        )

    def _read_policy(self) -> tuple[Policy, Sequence[str]]:
        """The policy, for user names. An invalid policy is noted as a gap and must not hide the timeline."""
        try:
            return self.policy.policy(), ()
        except ConfigError as error:
            return Policy(), [f"user names are unavailable: {error.lines[0]}"]

    async def _describe_current_state(
        self, hosts: Mapping[str, Host], policy: Policy, names: LogNames, now: datetime
    ) -> AsyncIterator[str]:
        if reason := await self.journal.halted():
            yield f"all changes are stopped: {spell_times(reason, now)}"
        for record in await self.journal.list(states=WAITING_STATES):
            change, over = record.change, parse_timestamp(record.change.expires)
            if change.host in hosts and (phase := find_phase(record, now)) in NOT_STARTED:
                name = name_change(label_steps(change), change.host)
                yield f"{name} is {phase.label}; it expires at {format_utc(over, now)} (change {change.id})"
        for silence in await self.history.silences(now=now):
            if any(selector_includes(silence.hosts, host) for host in hosts.values()):
                who = _name_person(policy, silence.owner)
                what = f"{name_findings(silence.findings, names)} on {silence.hosts}"
                state = (
                    "marked as expected" if silence.is_expected else f"silenced until {format_utc(silence.until, now)}"
                )
                told = f"{what} is {state}"
                yield f"{told} by {who}: {silence.why}"
        for pause in await self.history.pauses(now=now):
            if self._swept(pause.sweep, tuple(hosts.values())):
                until = format_utc(pause.until, now)
                yield f"sweep {pause.sweep} is paused until {until} by {pause.by}: {pause.why}"

    async def _read_log(self, since: datetime, until: datetime) -> tuple[list[AuditEvent], datetime | None]:
        first = await self._find_entry(since - LATE)
        found = []
        async with aclosing(self.journal.entries(first=first)) as entries:  # type: ignore[type-var]
            async for entry in entries:
                try:
                    event = entry.event()
                    at = parse_timestamp(event.at)
                except (ValueError, KeyError):
                    continue  # `netdiag audit verify` reports damaged entries
                if at > until + LATE:
                    break
                if since <= at <= until:
                    found.append(event)
        return found, await self._time_of(1)

    async def _find_entry(self, since: datetime) -> int:
        """Binary search for the first entry logged at or after this time."""
        low, high = 1, 2
        while (at := await self._time_of(high)) is not None and at < since:
            low, high = high, high * 2
        while low < high:
            middle = (low + high) // 2
            at = await self._time_of(middle)
            low, high = (middle + 1, high) if at is not None and at < since else (low, middle)
        return low

    async def _time_of(self, seq: int) -> datetime | None:
        async with aclosing(self.journal.entries(first=seq)) as entries:  # type: ignore[type-var]
            async for entry in entries:
                try:
                    return parse_timestamp(entry.event().at)
                except (ValueError, KeyError):
                    return None
        return None

    async def _read_changes(self, logged: Sequence[AuditEvent]) -> list[Change]:
        idents = dict.fromkeys(event.change for event in logged if event.change)
        return [record.change for ident in idents if (record := await self.journal.get(ident))]

    def _swept(self, sweep: str, hosts: Sequence[Host]) -> bool:
        known = self.plans.plan().sweeps.get(sweep)
        return known is not None and any(selector_includes(known.target, host) for host in hosts)

    def _list_forgotten(self, since: datetime, now: datetime, begins: datetime | None) -> Iterator[str]:
        if begins is not None and begins > since:
            yield f"the audit log starts at {format_utc(begins)}; there is no earlier data"
        kept: Mapping[str, int] = {
            "resolved faults": self.retention.faults,
            "events": self.retention.visits,
            "alerts": self.retention.fires,
        }
        for what, seconds in kept.items():
            if since < (end := now - timedelta(seconds=seconds)):
                yield f"{what} from before {format_utc(end)} are no longer stored"


def _name_changes(logged: Sequence[AuditEvent], stored: Sequence[Change], *, alone: bool) -> LogNames:
    """The names from the log, plus those of earlier changes. With a single host, titles omit the host."""
    names = collect_names(logged)
    changes = dict(names.changes)
    for change in stored:
        label = choose_label(change.plan.title or change.plan.summary, change.plan.done)
        changes[change.id] = name_change(label, "" if alone else change.host)
    return LogNames(names.people, changes)


def _name_person(policy: Policy, key: str) -> str:
    return find_person(policy, key) or name_actor(key)


def _describe_unread(hosts: Sequence[Host]) -> Iterator[str]:
    if hosts:
        names = format_first_names([host.name for host in hosts], MAX_NAMES)
        yield f"netdiag did not read {names} in this period, so faults may be missing"
