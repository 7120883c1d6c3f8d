"""Follows the connections that a visit saw failing, with the mechanism of `netdiag path`."""

import asyncio
from dataclasses import dataclass, field

from bot.core.hosts.host import Host, Transport
from bot.core.path.answer import PathReport, locate_cause
from bot.core.path.observed import FAILING, add_path, ask_about_finding, find_same_cause
from bot.core.path.question import PathQuestion
from bot.core.people import Actor
from bot.core.report.report import SEVERITY_RANK, Finding, HostReport, Severity, Status
from bot.engine.diagnosis.run import record_path
from bot.engine.path.service import PathService
from bot.engine.ports.store import Journal

MAX_PER_HOST = 3
MAX_PER_RUN = 24
"""Groups that are followed. Each gets at most one test connection."""
AT_ONCE = 6

FollowedFlows = dict[str, tuple[PathQuestion, PathReport] | None]
"""By the fingerprint of the finding; None while it is being followed."""


@dataclass(frozen=True, slots=True)
class FlowFollower:
    """Follows failing flows for one run. A sweep leaves out those that are only suspected."""

    service: PathService
    journal: Journal
    actor: Actor
    answers: FollowedFlows = field(default_factory=dict)
    slots: asyncio.Semaphore = field(default_factory=lambda: asyncio.Semaphore(AT_ONCE))

    async def follow(self, host: Host, report: HostReport) -> HostReport:
        """Add to the findings about failing connections where those stop, and why."""
        questions = self._choose(host, report)
        if not questions:
            return report
        await asyncio.gather(*(self._trace(key, question) for key, question in questions.items()))
        followed = (self._explain(one, report) if one.fingerprint in questions else one for one in report.findings)
        findings = sorted(filter(None, followed), key=lambda one: (bool(one.explained_by), SEVERITY_RANK[one.severity]))
        worst = min((one.severity for one in findings), key=SEVERITY_RANK.__getitem__, default=Severity.INFO)
        status = report.status if worst is Severity.INFO else Status(worst)
        return report.model_copy(update={"findings": tuple(findings), "status": status})

    def _choose(self, host: Host, report: HostReport) -> dict[str, PathQuestion]:
        questions: dict[str, PathQuestion] = {}
        if host.transport is Transport.REPLAY:
            return questions
        for finding in (one for one in report.findings if one.id == FAILING):
            question = ask_about_finding(host.name, finding, may_connect=self.service.observer.test_connections)
            wanted = finding.severity is not Severity.INFO or self.actor.kind != "schedule"
            if question and wanted and len(questions) < MAX_PER_HOST and len(self.answers) < MAX_PER_RUN:
                questions[finding.fingerprint] = question
                self.answers[finding.fingerprint] = None
        return questions

    async def _trace(self, fingerprint: str, question: PathQuestion) -> None:
        async with self.slots:
            # the host is already trying this destination
            answer = await self.service.trace(question, self.actor, lambda _: None, may_leave=lambda: True)
        await record_path(self.journal, self.actor, answer)
        self.answers[fingerprint] = question, answer

    def _explain(self, finding: Finding, report: HostReport) -> Finding | None:
        followed = self.answers[finding.fingerprint]
        assert followed is not None
        explained = add_path(finding, *followed)
        found = locate_cause(followed[1])
        if explained is None or found is None or found[0].host != report.host:
            return explained
        hop, cause = found
        if same := find_same_cause(hop, cause, report.findings, self.service.playbooks):
            root = same.explained_by or same.fingerprint
            if root != finding.fingerprint:
                return explained.model_copy(update={"explained_by": root, "severity": finding.severity})
        return explained.model_copy(update={"offers": (*finding.offers, *cause.offers)})
