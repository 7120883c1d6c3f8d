"""Test doubles for the desks, and sample reports. Decisions use the real rules; no host is contacted."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from typing import Any

from bot.core.change import approval
from bot.core.change.approval import ChangeOutcome, ChangeRecord, ChangeState, Decision, Effect, Transitioned
from bot.core.change.guide import Target
from bot.core.change.kill_switch import KillSwitchDecision, Standstill
from bot.core.change.policy import Policy
from bot.core.change.wish import ChangeWish, NotProposed
from bot.core.errors import RequestError
from bot.core.faults.silence import FOREVER, Silence, SilenceRequest
from bot.core.hosts.host import FailureCause, HostFailure
from bot.core.path.answer import (
    HopState,
    PathAttempts,
    PathCapture,
    PathCause,
    PathHop,
    PathReport,
    PathStatus,
    SummaryParts,
)
from bot.core.path.question import PathQuestion
from bot.core.people import Actor, Standing
from bot.core.report.counts import CountedThing, CountsReport, HostCounts
from bot.core.report.pods import HostPods, PodsReport, PodsRow, find_row_problems
from bot.core.report.report import (
    EvidenceUnit,
    Finding,
    HostReport,
    ManualStep,
    ProbeCoverage,
    Report,
    Role,
    Severity,
    Status,
    UndecidedFinding,
)
from bot.core.report.request import RunProgress, RunRequest
from bot.core.sweep.digest import AffectedHost, Digest, DigestItem, NewsKind, OpenCause
from bot.core.sweep.run import RunPhase, SweepRun
from bot.core.sweep.sweep import IntervalSchedule, Pause, Sweep
from bot.engine.change.kill_switch import clear_kill_switch, read_standstill, set_kill_switch
from bot.engine.change.propose import proposal_of_record
from bot.engine.ports.desks import SweepList, SweepStatus
from tests.fakes.approval import HOST, POLICY, change, ground
from tests.fakes.clock import FakeClock
from tests.fakes.journal import MemoryJournal


def finding(name: str = "accept-queue-overflow", **fields: Any) -> Finding:
    values: dict[str, Any] = {
        "id": name,
        "playbook": "listen-queue",
        "severity": Severity.CRITICAL,
        "title": "Accept queue overflows",
        "scope": {"netns": "4026532414", "process": "nginx"},
        "summary": "nginx on 0.0.0.0:80: accept queue full, 129/128, +41.0/s dropped",
        "cause": "The process accepts more slowly than clients connect; the kernel drops what does not fit.",
        "evidence": {"recv_q": 129, "send_q": 128, "ListenOverflows/s": 41.0},
        "fingerprint": name,
        "harm": "nginx is dropping about 40 connections/s",
        "relief": "nginx accepts every connection again",
        "short": "The accept queue on :80 is full (128/128).",
        "units": {"ListenOverflows/s": EvidenceUnit(label="Dropped", unit="connections a second")},
        "by_hand": (ManualStep(say="See what it waits for", run="ps -L -p 7"),),
    }
    return Finding(**(values | fields))


def host(name: str = "node-3", status: Status = Status.OK, **fields: Any) -> HostReport:
    values: dict[str, Any] = {"healthy": ("tcp-memory", "listen-drops")}
    return HostReport(host=name, status=status, **(values | fields))


def sick(name: str = "node-3") -> HostReport:
    root = finding()
    symptom = finding("syn-retransmits", severity=Severity.WARNING, explained_by=root.fingerprint)
    return host(name, Status.CRITICAL, findings=(symptom, root), undecided=(UNDECIDED,), coverage=COVERAGE)


def dead(name: str = "node-9") -> HostReport:
    failure = HostFailure(cause=FailureCause.UNREACHABLE, reason="no route to host", remedy="Is it up?")
    return host(name, Status.UNKNOWN, healthy=(), failure=failure)


UNDECIDED = UndecidedFinding(id="listen-drops", playbook="listen-queue", reason="no permission to read /proc/1/net")
COVERAGE = (
    ProbeCoverage(probe="tcp_ext", state="ok"),
    ProbeCoverage(probe="socket_fds", state="unknown", reason="timed out after 5 s"),
)


def report(*hosts: HostReport, run: str = "r1", **fields: Any) -> Report:
    values: dict[str, Any] = {
        "started": "2030-05-13T09:00:00Z",
        "seconds": 1.9,
        "asker": "slack:T0LOCAL:U0ALICE",
        "target": "node-3",
        "playbooks": ("listen-queue",),
    }
    return Report(run=run, hosts=hosts or (host(),), **(values | fields))


CAPTURE = PathCapture(
    seconds=9, packets=3, lines=("0.0 s: web-1 sends SYN: last seen coming to gw-1 by lan.",), file=b"\n\r\r\n"
)


@dataclass
class FakeDesk:
    """`ports.Desk` that proposes what `proposals` returns, decides by the real rules, and applies on request."""

    journal: MemoryJournal
    clock: FakeClock
    hosts: Sequence[HostReport] = field(default_factory=lambda: (sick(),))
    changes: Sequence[Mapping[str, Any]] = ({},)
    meanwhile: Callable[[], Any] | None = None
    asks: list[RunRequest] = field(default_factory=list)
    wishes: list[ChangeWish] = field(default_factory=list)
    mends_paths: bool = False
    """Whether a change is proposed for a broken path."""

    async def diagnose(self, ask: RunRequest, tell: Callable[[RunProgress], None]) -> Report:
        if ask.target == "nowhere":
            raise RequestError('no host "nowhere"; did you mean "node-3"?')
        self.asks.append(ask)
        run = f"r{len(self.asks)}"
        tell(RunProgress(run, 0, len(self.hosts), "reading"))
        if self.meanwhile is not None:
            await self.meanwhile()
        for number, fields in enumerate(self.changes):
            await self.propose(ask.actor.key, run, **({"id": f"c{len(self.asks)}{number}aaaa"} | dict(fields)))
        tell(RunProgress(run, len(self.hosts), len(self.hosts), "done"))
        return report(*self.hosts, run=run, asker=ask.actor.key, target=ask.target)

    async def trace_path(self, question: PathQuestion, actor: Actor, tell: Callable[[RunProgress], None]) -> PathReport:
        tell(RunProgress("w1", 0, 3, "looking"))
        hurt = Finding(
            id="path-no-route", playbook="path", severity=Severity.CRITICAL, scope={}, summary="has no route", cause="",
            evidence={}, fingerprint="f", short="No route.",
            by_hand=(ManualStep(say="Look", run="ip route get 10.0.0.9"),),
        )  # fmt: skip
        router = HOST.name if self.mends_paths else "gw-1"
        hops = (
            PathHop(host=question.host, role=Role.CLIENT, state=HopState.OK, summary="sends it to 10.0.0.1 by eth0"),
            PathHop(host=router, role=Role.ROUTER, state=HopState.BAD, summary="has no route", details=(hurt,)),
        )
        made = []
        if self.mends_paths:
            made.append(await self.propose(actor.key, "w1", id="cpath", fingerprint="f"))
        parts = SummaryParts(headline=f"{question.begin} cannot reach it", detail=f"{router} has no route")
        return PathReport(
            proposals=tuple(map(proposal_of_record, made)),
            run="w1", started="2030-05-13T09:00:00Z", seconds=6, asker=actor.key, from_=question.begin, to=question.end,
            protocol="tcp", status=PathStatus.BROKEN,
            summary=parts.join(), parts=parts,
            hops=hops, broken_at=router, cause=PathCause(id="path-no-route", summary="No route."),
            attempts=PathAttempts(sent=6),
            capture=CAPTURE if question.capture else None,
        )  # fmt: skip

    async def pods(self, ask: RunRequest, tell: Callable[[RunProgress], None]) -> PodsReport:
        self.asks.append(ask)
        tell(RunProgress("p1", 0, 1, "reading"))
        hurting = PodsRow(
            kind="namespace",
            label="web/shop",
            netns="2",
            values={"close_wait": 400},
            hurts=find_row_problems({"close_wait": 400}),
        )
        host = HostPods(host=ask.target, rows=(hurting,))
        return PodsReport(
            run="p1", started="2030-05-13T09:00:00Z", seconds=3, asker=ask.actor.key, target=ask.target, hosts=(host,)
        )

    async def count(self, thing: CountedThing, ask: RunRequest, tell: Callable[[RunProgress], None]) -> CountsReport:
        tell(RunProgress("n1", 0, 1, "reading"))
        row = {"process": "shop[812]", "sockets": 900, "close_wait": 0, "limit": 1000, "fill": 0.9, "place": "host"}
        return CountsReport(
            schema=f"netdiag.{thing}/1", run="n1", started="2030-05-13T09:00:00Z", seconds=1, asker=ask.actor.key,
            target=ask.target, thing=thing, hosts=(HostCounts(host=ask.target, rows=(row,), read=0.94),),
        )  # fmt: skip

    async def ask_for_change(
        self, wish: ChangeWish, standing: Standing, tell: Callable[[RunProgress], None]
    ) -> ChangeRecord:
        self.wishes.append(wish)
        run = f"w{len(self.wishes)}"
        tell(RunProgress(run, 0, 1, "reading"))
        if "1" in wish.params.values():
            raise NotProposed("netdiag never sets net.core.somaxconn below 128")
        known = [one for one in self.journal.records.values() if one.change.reason == wish.reason]
        if known:
            return known[0]
        fields = {"action": wish.action, "reason": wish.reason, "finding": "", "fingerprint": "", "playbook": ""}
        return await self.propose(standing.actor.key, run, id=f"c{run}", **fields)

    async def list_targets(self, target: str, action: str) -> Sequence[Target]:
        if action == "ipvs.timeouts":
            return [Target({"netns": "host"}, "tcp 900, tcpfin 120, udp 300")]
        return [Target({"key": key}, "128") for key in ("net.core.somaxconn", "net.ipv4.tcp_fin_timeout")]

    async def propose(self, asker: str, run: str, **fields: Any) -> ChangeRecord:
        made = change(**({"requester": asker, "now": self.clock.now()} | fields))
        decision = approval.create_proposal(made, ground(self.clock.now()), asker=asker, run=run)
        assert isinstance(decision, Transitioned), decision
        await self.journal.create(decision.record, decision.events)
        return decision.record

    async def approve(self, change: str, standing: Standing, reason: str = "") -> Decision:
        return await self._decide(
            change, lambda record: approval.approve_change(record, standing, self._ground(), reason)
        )

    async def deny(self, change: str, standing: Standing, reason: str) -> Decision:
        return await self._decide(change, lambda record: approval.deny_change(record, standing, reason, self._ground()))

    async def revert(self, change: str, standing: Standing) -> ChangeRecord:
        record = await self.journal.get(change)
        assert record is not None
        plan = record.change.plan
        inverse = plan.model_copy(update={"steps": plan.inverse, "inverse": plan.steps, "summary": "back again"})
        return await self.propose(
            standing.actor.key, record.run, id=f"undo{change}", plan=inverse, reverts=record.change.id
        )

    async def halt(self, standing: Standing, reason: str) -> KillSwitchDecision:
        return await set_kill_switch(self.journal, self, self.clock, standing, reason)

    async def resume(self, standing: Standing) -> KillSwitchDecision:
        return await clear_kill_switch(self.journal, self, self.clock, standing)

    async def standstill(self) -> Standstill:
        return await read_standstill(self.journal, self, self.clock)

    def policy(self) -> Policy:
        return POLICY

    async def apply(self, change: str, standing: Standing, result: ChangeOutcome, effect: Effect | None = None) -> None:
        """Claim, record the intent, settle and observe, as the worker does."""
        now = self.clock.now
        record = self.journal.records[change]
        standings = {vote.actor: standing for vote in record.votes}
        fence = record.fence + 1
        steps: list[Callable[[ChangeRecord], Decision]] = [
            lambda record: approval.claim_change(record, standings, self._ground(), owner="test"),
            lambda record: approval.record_intent(record, self._ground(), fence=fence, deadline=now()),
            lambda record: approval.settle_change(record, result, now(), fence=fence),
        ]
        if effect is not None:
            steps.append(lambda record: approval.record_effect(record, effect, "no new overflows in 4 s", now()))
        for step in steps:
            decision = await self.journal.transact(change, step)
            assert isinstance(decision, Transitioned), decision

    async def _decide(self, change: str, decide: Callable[[ChangeRecord], Decision]) -> Decision:
        if change not in self.journal.records:
            raise RequestError(f"no change {change}")
        return await self.journal.transact(change, decide)

    def _ground(self) -> approval.Conditions:
        return ground(self.clock.now(), POLICY)


DONE = ChangeOutcome(ChangeState.DONE, "applied and read back", (("net.core.somaxconn", "4096"),))


NOW = datetime(2030, 5, 13, 9, 0, tzinfo=UTC)
SWEEP = Sweep(
    "nightly", IntervalSchedule(3_600), "all", channel="C0NETOPS", title="Nightly", zone="Europe/Berlin", owner="carol"
)


def place(host: str = "node-3", **fields: Any) -> AffectedHost:
    values: dict[str, Any] = {
        "fingerprint": f"f-{host}",
        "summary": "nginx on 0.0.0.0:80: accept queue full, 129/128",
        "harm": "nginx is dropping about 40 connections/s",
        "relief": "nginx accepts every connection again",
        "short": "The accept queue on :80 is full (128/128).",
        "since": NOW - timedelta(hours=5),
        "severity": Severity.CRITICAL,
    }
    return AffectedHost(host=host, **(values | fields))


def item(news: NewsKind = NewsKind.NEW, *hosts: str, **fields: Any) -> DigestItem:
    values: dict[str, Any] = {
        "id": "accept-queue-overflow",
        "playbook": "listen-queue",
        "title": "Accept queue overflows",
        "severity": Severity.CRITICAL,
        "places": tuple(place(host) for host in hosts or ("node-3",)),
    }
    return DigestItem(news=news, **(values | fields))


def still(*hosts: str, **fields: Any) -> OpenCause:
    values: dict[str, Any] = {
        "id": "rp-filter-drops",
        "playbook": "rp-filter",
        "title": "Reverse path filter is strict",
        "severity": Severity.WARNING,
        "oldest": NOW - timedelta(days=3),
    }
    return OpenCause(hosts=hosts or ("node-5", "node-6"), **(values | fields))


def digest(**fields: Any) -> Digest:
    values: dict[str, Any] = {
        "sweep": "nightly",
        "due": NOW,
        "run": "r1",
        "begun": NOW,
        "seconds": 12.3,
        "hosts": {Status.CRITICAL: 1, Status.WARNING: 2, Status.OK: 197},
        "before": {Status.WARNING: 2, Status.OK: 198},
    }
    return Digest(**(values | fields))


@dataclass
class FakeSweeps:
    """`SweepDesk` with one sweep. It records requests; `refuse` is the reason to refuse them."""

    asked: list[tuple[str, ...]] = field(default_factory=list)
    pauses: list[Pause] = field(default_factory=list)
    refuse: str = ""

    async def list(self) -> SweepList:
        return SweepList((self._lined(),))

    async def now(self, name: str, standing: Standing) -> SweepRun:
        self._ask("now", name, standing)
        return SweepRun(name, NOW, RunPhase.RUNNING, run="r7")

    async def pause(self, name: str, standing: Standing, *, seconds: int, why: str) -> SweepStatus:
        self._ask("pause", name, standing)
        self.pauses = [Pause(name, standing.actor.key, why, NOW + timedelta(seconds=seconds))]
        return self._lined()

    async def resume(self, name: str, standing: Standing) -> SweepStatus:
        self._ask("resume", name, standing)
        self.pauses = []
        return self._lined()

    def _ask(self, verb: str, name: str, standing: Standing) -> None:
        if self.refuse or standing.fault:
            raise RequestError(self.refuse or standing.fault)
        if name != SWEEP.name:
            raise RequestError(f'no sweep "{name}"; did you mean "{SWEEP.name}"?')
        self.asked.append((verb, name, standing.actor.key))

    def _lined(self) -> SweepStatus:
        told = SweepRun(SWEEP.name, NOW - timedelta(hours=1), RunPhase.TOLD, digest=digest(open=(still(),)))
        pause = self.pauses[0] if self.pauses else None
        return SweepStatus(SWEEP, "every 1 h", NOW + timedelta(hours=1), last=told, pause=pause)


@dataclass
class FakeSilences:
    """`SilenceDesk` that adds every silence requested by a known user."""

    held: list[Silence] = field(default_factory=list)

    async def add(self, wanted: SilenceRequest, standing: Standing) -> Silence:
        if standing.fault:
            raise RequestError(f"{standing.actor.key} may not silence anything: {standing.fault}")
        if wanted.hosts == "nowhere":
            raise RequestError('no host "nowhere"; did you mean "node-3"?')
        until = FOREVER if wanted.seconds is None else NOW + timedelta(seconds=wanted.seconds)
        made = Silence(
            f"s{len(self.held) + 1}", wanted.hosts, wanted.findings, standing.actor.key, wanted.why, NOW, until
        )
        self.held.append(made)
        return made

    async def list(self) -> Sequence[Silence]:
        return tuple(self.held)

    async def end(self, ident: str, standing: Standing) -> Silence:
        found = next((one for one in self.held if one.id == ident), None)
        if found is None or standing.fault:
            raise RequestError(f"no silence {ident} is in force")
        self.held.remove(found)
        return replace(found, ended=NOW)
