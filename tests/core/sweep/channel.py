"""Simulates a channel that gets the digests of a small fleet, sweep by sweep."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import Any

from bot.core.faults.fault import Fault, FaultStage
from bot.core.faults.lifecycle import CheckedScope, FaultTuning, observe_faults, update_faults
from bot.core.faults.silence import Silence
from bot.core.hosts.host import FailureCause, Host, HostFailure
from bot.core.report.report import EvidenceUnit, Finding, HostReport, Period, Report, Severity, Status, UndecidedFinding
from bot.core.sweep.build_digest import build_digest
from bot.core.sweep.channel_state import mark_notified
from bot.core.sweep.digest import Digest
from bot.core.sweep.digest_input import DigestInput
from bot.core.sweep.sweep import IntervalSchedule, Sweep
from tests.fakes.clock import START

C, W = Severity.CRITICAL, Severity.WARNING
SWEEP = Sweep("fleet", IntervalSchedule(3_600), "all", channel="C1")
ASKED = CheckedScope({"rp-filter": {}, "listen-queue": {}, "trends": {}})
CHECKS = (
    "rp-filter-drops", "backlog-capped", "listen-drops", "limit-forecast", "setting-changed", "connections-failing",
    "peer-silent",
)  # fmt: skip
QUARTER = timedelta(minutes=15)
UNREADABLE = HostFailure(cause=FailureCause.UNREACHABLE, reason="connection refused", remedy="start it")
HUSH = Silence("s1", "n1", "rp-*", "slack:U1", "we know", START, START + timedelta(hours=3))


def finding(host: str, ident: str = "rp-filter-drops", severity: Severity = W, **fields: Any) -> Finding:
    values = {
        "id": ident, "playbook": "trends" if ident == "limit-forecast" else "rp-filter", "severity": severity,
        "title": ident.replace("-", " "), "scope": {}, "summary": f"{ident} on {host}", "cause": "", "evidence": {},
        "fingerprint": f"{ident}@{host}",
    }  # fmt: skip
    return Finding.model_validate(values | fields)


def flow(host: str, to: str, process: str = "orders", connections: int = 20, **fields: Any) -> Finding:
    """Failing connections. `source`, `direction` and `netns` go into the scope and evidence."""
    scope = {"netns": fields.pop("netns", 1), "source": fields.pop("source", "10.0.0.1"), "to": to, "port": 443}
    evidence = {"connections": connections, "client_process": process, "namespace": "host"}
    values = {
        "scope": scope,
        "evidence": evidence | {"direction": fields.pop("direction", "outbound")},
        "units": {"connections": EvidenceUnit(label="Failing", proves=True)},
        "fingerprint": f"{host} {scope}",
        "harm": f"connections to {to}:443 are failing",
        "summary": f"{process} → {to}:443",
    }
    return finding(host, "connections-failing", **(values | fields))


def event(
    host: str, start: datetime, end: datetime, ident: str = "listen-drops", count: int = 600, **fields: Any
) -> Finding:
    values = {"period": Period(start=start, end=end), "evidence": {"count": count}, "summary": f"dropped {count}"}
    return finding(host, ident, **(values | fields))


def host_report(host: str, *findings: Finding, undecided: Sequence[UndecidedFinding] = ()) -> HostReport:
    found = {part.id for part in findings} | {part.id for part in undecided}
    worst = min((part.severity for part in findings if part.severity in (C, W)), default=None)
    return HostReport(
        host=host, status=Status(worst) if worst else Status.UNKNOWN if undecided else Status.OK, findings=findings,
        healthy=tuple(name for name in CHECKS if name not in found), undecided=tuple(undecided),
    )  # fmt: skip


def blind(host: str, reason: str = "connection refused") -> HostReport:
    failure = UNREADABLE.model_copy(update={"reason": reason})
    return HostReport(host=host, status=Status.UNKNOWN, failure=failure)


@dataclass
class Fleet:
    """A channel, the known faults and an hourly sweep."""

    sweep: Sweep = SWEEP
    now: Any = START
    faults: tuple[Fault, ...] = ()
    before: Digest | None = None
    said: list[Digest] = field(default_factory=list)
    every: timedelta = timedelta(hours=1)

    def sees(
        self, *hosts: HostReport, told: bool = True, sweep: Sweep | None = None, off: str = "", **scene: Any
    ) -> Digest:
        """Run one sweep and return its digest. `told=False` means that the channel did not receive it."""
        sweep = sweep or self.sweep
        self.now += self.every
        by_host = {host.host: [fault for fault in self.faults if fault.host == host.host] for host in hosts}
        under = scene.get("maintenance", {})
        looks = [observe_faults(host, ASKED, by_host[host.host]) for host in hosts if host.host not in under]
        self.faults = update_faults(self.faults, looks, self.now, sweep.tuning)
        named = {host.host for host in hosts}
        report = Report(run="r1", started="", seconds=1.0, hosts=hosts, tuned={off: "off"} if off else {})
        made = build_digest(
            DigestInput(
                sweep=sweep, due=self.now, begun=self.now, now=self.now, report=report,
                hosts={name: Host(name=name, address="192.0.2.1") for name in named},
                faults=[fault for fault in self.faults if fault.host in named or fault.stage is FaultStage.LEFT],
                before=self.before, **scene,
            )
        )  # fmt: skip
        if told:
            self.hears(made, sweep.channel)
        self.before = made
        return made

    def since_last_sweep(self, host: str, ident: str = "listen-drops", **fields: Any) -> Finding:
        """An event for the next sweep. Its visit comes a few seconds before it is judged."""
        visit = self.now - timedelta(seconds=5)
        return event(host, visit, visit + self.every, ident, **fields)

    def kinds(self) -> list[str]:
        """The updates of all digests so far."""
        return [item.news.value for said in self.said for item in said.items]

    def hears(self, said: Digest, channel: str = "C1") -> None:
        known = {(fault.host, fault.fingerprint): fault for fault in self.faults}
        known |= {(fault.host, fault.fingerprint): fault for fault in mark_notified(self.faults, said.heard, channel)}
        self.faults = tuple(known.values())
        self.said.append(said)


def news(said: Digest) -> list[tuple[str, str, tuple[str, ...]]]:
    return [(item.news.value, item.id, tuple(place.host for place in item.places)) for item in said.items]


def default_fleet() -> Fleet:
    """The sweep of `netdiag init`."""
    return Fleet(replace(SWEEP, tuning=FaultTuning(open_after=2)), every=QUARTER)
