"""Diagnoses an alert's hosts. Every attempt uses the same run id, so a crash does not duplicate proposals."""

import asyncio
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from functools import partial

import structlog

from bot.core.alert.group import MAX_ATTEMPTS, AlertDiagnosis, AlertGroup, DiagnosisStep, diagnosis_run_id
from bot.core.alert.text import diagnosis_outcome, has_critical_host
from bot.core.change.approval import ChangeState
from bot.core.errors import RequestError
from bot.core.people import Actor
from bot.core.report.report import Report
from bot.core.report.request import RunRequest
from bot.engine.alert.groups import AlertGroups, AlertRouteSource
from bot.engine.metrics.port import Meter
from bot.engine.ports import value_kinds
from bot.engine.ports.chat import MessageLocation, Notifier
from bot.engine.ports.clock import Clock
from bot.engine.ports.operations import Operations
from bot.engine.ports.store import StorePort, StoreUnavailable

OPEN_STATES = (ChangeState.PENDING, ChangeState.APPROVED)
MAX_CHANGES = 1_000
DIAGNOSIS_TIMEOUT_SECONDS = 900.0

OnDiagnosisPosted = Callable[[Report, str], Awaitable[None]]
ClaimMessage = Callable[[str, str], Awaitable[bool]]
"""Counts a new message in a channel, by its key. Returns False if the rate limit is reached."""
log = structlog.get_logger()


async def ignore_posted(_report: Report, _channel: str) -> None:
    """The default callback, which records nothing."""


async def deny_message(_channel: str, _key: str) -> bool:
    return False


@dataclass(frozen=True, slots=True)
class AlertDiagnoser:
    """Runs and posts diagnoses.

    `on_posted` gets each posted report; `claim_message` is called before an extra message.
    """

    groups: AlertGroups
    operations: Operations
    store: StorePort
    notifier: Notifier
    clock: Clock
    routes: AlertRouteSource
    meter: Meter
    on_posted: OnDiagnosisPosted = ignore_posted
    claim_message: ClaimMessage = deny_message

    async def process(self, name: str, group: AlertGroup, diagnosis: AlertDiagnosis) -> None:
        """Run one diagnosis, or post a stored one. Raises StoreUnavailable, ConfigError."""
        report_key = f"{group.key}:{diagnosis.number}"
        report = await self._read_stored_report(report_key)
        if report is None and diagnosis.step is DiagnosisStep.DIAGNOSED:
            await self._give_up(name, group, diagnosis, "its report is no longer in the store")
            return
        if report is None:
            report = await self._diagnose(name, group, diagnosis, report_key)
        if report is None:
            return
        diagnosis_update = {
            "step": DiagnosisStep.DIAGNOSED,
            "run": report.run,
            "outcome": diagnosis_outcome(report),
            "critical": has_critical_host(report),
        }
        current_group = await self._update_diagnosis(name, group, diagnosis, diagnosis_update) or group
        if not current_group.ts and not diagnosis_update["critical"]:
            return  # the alert comes first
        location = MessageLocation(current_group.posted_in or group.channel, current_group.ts)
        if await self.notifier.post_diagnosis(location, report, partial(self.claim_message, group.channel, report_key)):
            await self.on_posted(report, group.channel)
            if current_group.ts:
                await self._update_diagnosis(name, group, diagnosis, {"step": DiagnosisStep.POSTED})
                await self.store.put_value(value_kinds.ALERT_REPORT, report_key, {})
            else:
                await self._update_diagnosis(name, group, diagnosis, {"heard": True})

    async def diagnose_rate_limited(self, name: str, group: AlertGroup) -> bool:
        """Run the diagnoses of a rate-limited alert, and post critical results at once.

        Returns whether there were any.
        """
        for diagnosis in group.due:
            should_run = diagnosis.step is DiagnosisStep.PENDING and diagnosis.attempt < MAX_ATTEMPTS
            is_unposted = diagnosis.step is DiagnosisStep.DIAGNOSED and diagnosis.critical and not diagnosis.heard
            if is_unposted or (should_run and await self._remaining_diagnoses() > 0):
                await self.process(name, group, diagnosis)
        stored_group = await self.groups.inbox.group(name)
        return (
            stored_group is not None
            and stored_group.key == group.key
            and any(diagnosis.critical for diagnosis in stored_group.looks)
        )

    async def _remaining_diagnoses(self) -> int:
        index = await self.groups.inbox.index()
        return index.remaining_diagnoses(self.routes.routing().diagnoses_per_hour, self.clock.now())

    async def _diagnose(
        self, name: str, group: AlertGroup, diagnosis: AlertDiagnosis, report_key: str
    ) -> Report | None:
        """Read the hosts. A refused request is abandoned with its reason; a crash is retried a few times."""
        reason = await self._refusal_reason(diagnosis)
        if not reason:
            await self.groups.inbox.update_index(lambda index: index.record_diagnosis(self.clock.now()))
            # Stored first, so that a crash counts as an attempt.
            await self._update_diagnosis(name, group, diagnosis, {"attempt": diagnosis.attempt + 1})
            report_or_reason = await self._request_report(group, diagnosis)
            if isinstance(report_or_reason, Report):
                stored = {"report": report_or_reason.model_dump(mode="json", by_alias=True)}
                await self.store.put_value(value_kinds.ALERT_REPORT, report_key, stored)
                self.meter.count("alert_diagnoses", outcome="done")
                log.info(
                    "alerts.diagnosed",
                    group=name,
                    route=diagnosis.route,
                    run=report_or_reason.run,
                    hosts=len(report_or_reason.hosts),
                )
                return report_or_reason
            reason = report_or_reason
        if reason:
            await self._give_up(name, group, diagnosis, reason)
        else:
            self.meter.count("alert_diagnoses", outcome="failed")
        return None

    async def _give_up(self, name: str, group: AlertGroup, diagnosis: AlertDiagnosis, reason: str) -> None:
        """Record why there is no diagnosis. A change that an attempt proposed still gets its card in the thread."""
        current_group = await self.groups.inbox.group(name)
        if current_group is not None and current_group.key == group.key:
            is_adopted = await self._adopt_changes(current_group, diagnosis_run_id(group, diagnosis))
            if not is_adopted:
                return  # retried once there is a thread
        self.meter.count("alert_diagnoses", outcome="refused")
        await self._update_diagnosis(name, group, diagnosis, {"step": DiagnosisStep.GIVEN_UP, "why": reason})

    async def _adopt_changes(self, group: AlertGroup, run: str) -> bool:
        """Attach the run's open changes to the alert's thread. Returns False if that must be retried."""
        open_changes = await self.store.list(states=OPEN_STATES, limit=MAX_CHANGES)
        if not any(record.run == run for record in open_changes):
            return True
        if not group.ts:
            return False
        return await self.notifier.adopt_thread(MessageLocation(group.posted_in, group.ts), run)

    async def _refusal_reason(self, diagnosis: AlertDiagnosis) -> str | None:
        if diagnosis.attempt >= MAX_ATTEMPTS:
            return f"it was started {MAX_ATTEMPTS} times and never finished; see the bot's log"
        if await self._remaining_diagnoses() <= 0:
            limit = self.routes.routing().diagnoses_per_hour
            return (
                f"the limit of {limit} diagnoses per hour was reached; diagnose {', '.join(diagnosis.hosts)} manually"
            )
        return None

    async def _request_report(self, group: AlertGroup, diagnosis: AlertDiagnosis) -> Report | str:
        """The report, the reason why there cannot be one, or "" after an error that is worth retrying."""
        actor = Actor("alert", diagnosis.route, f"alert route {diagnosis.route}", owner=diagnosis.owner)
        request = RunRequest(
            actor,
            ",".join(diagnosis.hosts),
            diagnosis.playbooks,
            diagnosis.params,
            run=diagnosis_run_id(group, diagnosis),
        )
        try:
            async with asyncio.timeout(DIAGNOSIS_TIMEOUT_SECONDS):
                return await self.operations.diagnose(request, lambda _progress: None)
        except RequestError as error:
            return str(error)
        except TimeoutError:
            return f"timed out after {DIAGNOSIS_TIMEOUT_SECONDS:.0f} s"
        except StoreUnavailable:
            raise
        except Exception:
            log.exception("alerts.diagnosis.failed", route=diagnosis.route)
            return ""

    async def _read_stored_report(self, report_key: str) -> Report | None:
        stored = await self.store.get_value(value_kinds.ALERT_REPORT, report_key)
        return Report.model_validate(stored["report"]) if stored else None

    async def _update_diagnosis(
        self, name: str, group: AlertGroup, diagnosis: AlertDiagnosis, update: Mapping[str, object]
    ) -> AlertGroup | None:

        def apply_update(current_group: AlertGroup) -> AlertGroup:
            stored_diagnosis = next(other for other in current_group.looks if other.number == diagnosis.number)
            return current_group.with_diagnosis(stored_diagnosis.model_copy(update=dict(update)))

        return await self.groups.update(name, group, apply_update)
