"""Adds, lists and ends silences. Each change is checked against the policy and logged before it takes effect."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from bot.core.errors import RequestError, suggest_name
from bot.core.faults import silence
from bot.core.faults.expected import close_expected_fault, is_expected_fault
from bot.core.faults.fault import CHECKS_UNKNOWN, HOST_UNREAD
from bot.core.faults.finding_selector import KnownFindings
from bot.core.faults.silence import Silence, SilenceRequest
from bot.core.hosts.host import Host, Inventory
from bot.core.hosts.selector import select_hosts
from bot.core.people import Standing
from bot.core.playbook.playbook import Playbook
from bot.core.report.order import list_switched_off
from bot.core.report.subject import list_subject_keys
from bot.core.trends.finding_index import index_findings
from bot.core.trends.finding_kinds import TREND_FINDING_IDS
from bot.engine.current_policy import current_policy
from bot.engine.faults.history import REOPEN_WITHIN
from bot.engine.ports.clock import Clock
from bot.engine.ports.files import PolicySource
from bot.engine.ports.store import FleetHistory, Journal, VisitResults

HOST_FAULT_IDS = (HOST_UNREAD, CHECKS_UNKNOWN)


@dataclass(frozen=True, slots=True)
class SilenceService:
    """Implements `SilenceDesk`."""

    history: FleetHistory
    journal: Journal
    policy: PolicySource
    clock: Clock
    inventory: Inventory
    playbooks: Mapping[str, Playbook]

    async def add(self, wanted: SilenceRequest, standing: Standing) -> Silence:
        policy, now = await current_policy(self.policy, self.journal, self.clock), self.clock.now()
        try:
            hosts = select_hosts(self.inventory, wanted.hosts)
            ident = f"s{self.clock.token(32)[-6:]}"
            index = index_findings(self.playbooks.values())
            made, event = silence.add_silence(wanted, standing, policy, self._list_findings(), now, ident, index)
        except RequestError as error:
            await self.journal.append([silence.silence_refused_event(standing, str(error), now)])
            raise
        await self.journal.append([event])
        await self.history.silence(made)
        if made.is_expected:
            await self._close_faults(made, hosts)
        return made

    def _list_findings(self) -> KnownFindings:
        checks = (check for playbook in self.playbooks.values() for check in playbook.checks)
        keys = {check.id: list_subject_keys(check.id, check.scope) for check in checks}
        return dict.fromkeys(known_finding_ids(self.playbooks)) | dict.fromkeys(HOST_FAULT_IDS, frozenset[str]()) | keys

    async def _close_faults(self, expected: Silence, hosts: Sequence[Host]) -> None:
        """The next run would close them too, but until then they would be listed as open."""
        named, now = {host.name: host for host in hosts}, expected.begun
        faults = await self.history.faults(hosts=tuple(named), since=now - REOPEN_WITHIN)
        accepted = [fault for fault in faults if is_expected_fault(fault, named[fault.host], [expected], now)]
        closed = [close_expected_fault(fault, now) for fault in accepted]
        await self.history.visited(VisitResults(now, expected.id, (), closed))

    async def list(self) -> Sequence[Silence]:
        found = await self.history.silences(now=self.clock.now())
        return sorted(found, key=lambda part: (part.until, part.id))

    async def end(self, ident: str, standing: Standing) -> Silence:
        policy, now = await current_policy(self.policy, self.journal, self.clock), self.clock.now()
        found = {part.id: part for part in await self.history.silences(now=now)}
        if ident not in found:
            lists = "`netdiag silence list` or `netdiag expected list`"
            raise RequestError(f'no active silence "{ident}"{suggest_name(ident, found)}; see {lists}')
        try:
            ended, event = silence.end_silence(found[ident], standing, policy, now)
        except RequestError as error:
            await self.journal.append([silence.silence_refused_event(standing, str(error), now)])
            raise
        await self.journal.append([event])
        await self.history.silence(ended)
        return ended


def known_finding_ids(playbooks: Mapping[str, Playbook]) -> Iterable[str]:
    yield from HOST_FAULT_IDS
    yield from TREND_FINDING_IDS
    for playbook in playbooks.values():
        yield from (check.id for check in playbook.checks)
        yield from list_switched_off(playbook.tuned)
