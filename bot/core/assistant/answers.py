"""Builds assistant responses: short, typed, and with text from hosts kept in separate fields."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any, TypeVar

from bot.core.assistant import ASK_FIRST, values
from bot.core.change.approval import ChangeRecord, Effect
from bot.core.change.approval.votes import is_by_assistant
from bot.core.change.sequence import is_reversible, list_commands, list_undo_commands, whole_risk
from bot.core.change.wording import describe_gain, describe_steps
from bot.core.errors import RequestError
from bot.core.faults.fault import ENDED_STAGES, Fault
from bot.core.path.answer import PathReport, find_steps, locate_cause
from bot.core.playbook.playbook import Playbook
from bot.core.report import order
from bot.core.report.measure import format_scope, split_measure_key
from bot.core.report.pods import COLUMNS, PodsReport, PodsRow
from bot.core.report.report import SEVERITY_RANK, Finding, HostReport, ManualStep, Proposal, Report
from bot.core.status.change import Records, change_status
from bot.core.text import sanitize_text
from bot.core.timestamps import EPOCH, format_timestamp
from bot.core.trends.history import HostHistory
from bot.core.trends.host_history import MeasureHistory

MAX_FAULTS, MAX_ROWS, MAX_CHANGES = 12, 20, 20
"""Items per response. All of them end up in the assistant's context."""
MAX_TEXT = 400
MAX_EVIDENCE = 8
MAX_NAMES = 20

Item = TypeVar("Item")


def answer_diagnosis(report: Report) -> values.DiagnosisAnswer:
    assert report.summary is not None
    found = [
        (SEVERITY_RANK[finding.severity], host, finding)
        for host in order.sort_worst_first(report.hosts)
        for finding in order.root_causes(host)
    ]
    found.sort(key=lambda one: one[0])
    ids = [finding.id for _rank, _host, finding in found]
    shown, left_out = _cut_list(_put_each_first(found, ids), MAX_FAULTS, "faults", "select one host or one playbook")
    unknown, omitted = _cut_list(report.summary.unknown, MAX_ROWS, "reasons for unknown results", "select one host")
    left = report.still_open[:MAX_ROWS]
    accepting = [host for host in report.hosts if host.expected][:MAX_ROWS]
    return values.DiagnosisAnswer(
        run=report.run,
        status=report.summary.status,
        hosts={status.value: count for status, count in report.summary.hosts.items()},
        causes=dict(Counter(ids).most_common(MAX_ROWS)),
        faults=tuple(_found_fault(host, finding) for _rank, host, finding in sorted(shown, key=lambda one: one[0])),
        unknown=tuple(
            values.NotKnown(
                hosts=reason.hosts[:MAX_NAMES],
                more_hosts=max(0, len(reason.hosts) - MAX_NAMES),
                checks=(reason.checks or reason.probes)[:MAX_NAMES],
                from_host=values.ReasonText(reason=_cut(reason.reason)),
            )
            for reason in unknown
        ),
        healthy=report.summary.checks,
        partial=report.partial,
        still_open={one.host: tuple(it.id for it in left if it.host == one.host) for one in left},
        expected={host.host: tuple(dict.fromkeys(one.id for one in host.expected)) for host in accepting},
        left_out="; ".join(filter(None, (left_out, omitted))),
    )


def _found_fault(host: HostReport, finding: Finding) -> values.FoundFault:
    evidence = order.describe_evidence(finding, host.sample_seconds)
    return values.FoundFault(
        host=host.host,
        id=finding.id,
        playbook=finding.playbook,
        severity=finding.severity,
        title=finding.title,
        explains=tuple(dict.fromkeys(symptom.id for symptom in order.symptoms_of(host, finding))),
        changes=tuple(_offered_change(proposal) for proposal in order.proposals_for(host, finding)),
        from_host=values.FindingText(
            harm=_cut(finding.harm),
            summary=_cut(finding.summary),
            cause=_cut(finding.cause),
            place=_cut(order.describe_place(finding)),
            evidence={label: _cut(text) for label, text in evidence[:MAX_EVIDENCE]},
            by_hand=_write_steps(finding.by_hand),
        ),
    )


def _offered_change(proposal: Proposal) -> values.OfferedChange:
    return values.OfferedChange(
        action=proposal.action,
        risk=proposal.risk,
        reversible=proposal.reversible,
        change=proposal.change,
        from_host=values.FixText(
            title=_cut(proposal.title or proposal.summary),
            does=_cut(proposal.does),
            with_=_cut_values(proposal.with_),
            why_not="" if proposal.refused == ASK_FIRST else _cut(proposal.refused or ""),
        ),
    )


def answer_path(report: PathReport) -> values.PathAnswer:
    found = locate_cause(report)
    return values.PathAnswer(
        run=report.run,
        status=report.status,
        sent=report.attempts.sent,
        answered=report.attempts.answered,
        broken_at=report.broken_at or "",
        cause=found[1].id if found else "",
        request=report.request,
        hops=tuple(
            values.PathStep(
                host=hop.host, role=hop.role, state=hop.state, from_host=values.HopText(summary=_cut(hop.summary))
            )
            for hop in report.hops[:MAX_ROWS]
        ),
        changes=tuple(_offered_change(proposal) for proposal in report.proposals),
        from_host=values.PathText(
            summary=_cut(report.summary),
            unknown=tuple(map(_cut, report.unknown[:MAX_ROWS])),
            by_hand=_write_steps(find_steps(report)),
        ),
    )


def answer_pods(report: PodsReport) -> values.PodsAnswer:
    hosts, left_out = _cut_list(report.hosts, MAX_FAULTS, "hosts", "select one of them")
    most = max(1, 2 * MAX_ROWS // max(1, len(hosts)))
    return values.PodsAnswer(
        columns={column.name: column.about for column in COLUMNS},
        hosts=tuple(
            values.HostPodsAnswer(
                host=host.host,
                from_host=values.PodsText(
                    rows=tuple(map(_pod_text, host.rows[:most])),
                    unknown=(
                        *((_cut(host.failure.reason),) if host.failure else ()),
                        *(_cut(part.reason or part.probe) for part in host.coverage if part.state != "ok"),
                        *map(_cut, host.unread[:MAX_EVIDENCE]),
                    ),
                ),
            )
            for host in hosts
        ),
        left_out=left_out or ("more rows: select one host" if any(len(h.rows) > most for h in hosts) else ""),
    )


def _pod_text(row: PodsRow) -> values.PodText:
    return values.PodText(
        label=_cut(row.label),
        process=_cut(row.process),
        problems=tuple(_cut(problem.say) for problem in row.hurts),
        numbers={name: float(value) for name, value in row.values.items() if value is not None},
        at_least=row.at_least,
    )


def answer_faults(faults: Sequence[Fault], titles: Mapping[str, str]) -> values.FaultsAnswer:

    def rank(fault: Fault) -> tuple[bool, int]:
        return fault.stage in ENDED_STAGES, SEVERITY_RANK[fault.severity]

    ordered = sorted(faults, key=rank)
    each = _put_each_first(ordered, [fault.id for fault in ordered])
    shown, left_out = _cut_list(each, MAX_ROWS, "faults", "select fewer hosts")
    return values.FaultsAnswer(
        faults=tuple(_known_fault(fault, titles) for fault in sorted(shown, key=rank)), left_out=left_out
    )


def _known_fault(fault: Fault, titles: Mapping[str, str]) -> values.KnownFault:
    return values.KnownFault(
        host=fault.host,
        id=fault.id,
        severity=fault.severity,
        title=titles.get(fault.id, fault.id),
        open=fault.stage not in ENDED_STAGES,
        since=format_timestamp(fault.since),
        last=format_timestamp(fault.last),
        times=fault.times,
        from_host=values.KnownFaultText(harm=_cut(fault.harm), summary=_cut(fault.summary)),
    )


def answer_history(
    past: HostHistory, measures: Sequence[MeasureHistory], titles: Mapping[str, str]
) -> values.HistoryAnswer:
    shown, left_out = _cut_list(measures, MAX_ROWS, "measures", "select one with `measure`")
    return values.HistoryAnswer(
        host=past.host,
        since=format_timestamp(past.since),
        measures=tuple(map(_known_measure, shown)),
        faults=answer_faults(past.faults, titles).faults,
        left_out=left_out,
    )


def _known_measure(series: MeasureHistory) -> values.KnownMeasure:
    name, place = split_measure_key(series.curve.key)
    ahead = series.ahead
    return values.KnownMeasure(
        id=name,
        title=series.curve.title,
        unit=series.curve.unit,
        now=series.curve.points[-1].mean,
        limit=series.limit,
        per_hour=series.rate * 3600,
        confidence=ahead.confidence if ahead else "",
        soonest_seconds=ahead.soonest if ahead else None,
        latest_seconds=ahead.latest if ahead else None,
        from_host=values.MeasureText(scope=_cut(format_scope(place))),
    )


def answer_changes(
    records: Sequence[ChangeRecord], related: Records | None = None, now: datetime = EPOCH
) -> values.ChangesAnswer:
    shown, left_out = _cut_list(records, MAX_CHANGES, "changes", "select one host")
    return values.ChangesAnswer(changes=tuple(answer_change(one, related, now) for one in shown), left_out=left_out)


def answer_change(record: ChangeRecord, related: Records | None = None, now: datetime = EPOCH) -> values.KnownChange:
    change, status = record.change, change_status(record, related or {}, now)
    return values.KnownChange(
        change=change.id,
        host=change.host,
        action=change.action,
        finding=change.finding,
        state=record.state,
        risk=whole_risk(change),
        reversible=is_reversible(change),
        requester=change.requester,
        by_assistant=is_by_assistant(record),
        approval=record.approval,
        approved_by=tuple(vote.person for vote in record.votes),
        expires=change.expires,
        effect="" if record.effect is Effect.NOT_CHECKED else record.effect,
        **status.document(),
        from_host=values.ChangeText(
            title=_cut(describe_steps(change)),
            does=_cut(describe_gain(change)),
            commands=tuple(_cut(" ".join(argv)) for argv in list_commands(change)[:MAX_EVIDENCE]),
            undo=tuple(_cut(" ".join(argv)) for argv in list_undo_commands(change)[:MAX_EVIDENCE]),
            outcome=_cut(status.describe_hosts() or record.effect_note or record.reason),
        ),
    )


def answer_refusal(error: Exception) -> Mapping[str, Any]:
    apart = error.without_host if isinstance(error, RequestError) else ""
    found = (
        values.Refusal(error=apart, from_host=values.ReasonText(reason=_cut(str(error))))
        if apart
        else values.Refusal(error=str(error))
    )
    return found.model_dump(exclude_none=True)


def answer_playbooks(playbooks: Iterable[Playbook]) -> values.PlaybooksAnswer:
    return values.PlaybooksAnswer(
        playbooks=tuple(
            values.ListedPlaybook(
                name=playbook.name,
                about=playbook.about,
                findings={check.id: check.title for check in playbook.checks},
                params={name: spec.about for name, spec in playbook.params.items()},
            )
            for playbook in playbooks
        )
    )


def _write_steps(steps: Sequence[ManualStep]) -> tuple[str, ...]:
    return tuple(
        _cut(f"{order.describe_step(step)}{f': {step.run}' if step.run else ''}") for step in steps[:MAX_EVIDENCE]
    )


def _cut_values(params: Mapping[str, Any]) -> dict[str, Any]:
    """The parameters of a change. They are never truncated, because the client sends them back to `propose`."""
    return {
        name: value if isinstance(value, int | float | bool) else order.format_evidence(value)
        for name, value in params.items()
    }


def _cut(text: str) -> str:
    return sanitize_text(text, MAX_TEXT)


def _put_each_first(items: Sequence[Item], ids: Sequence[str]) -> Sequence[Item]:
    """Move the first item of each ID to the front, so that truncation drops only repeats."""
    times: Counter[str] = Counter()
    ranked = []
    for item, ident in zip(items, ids, strict=True):
        ranked.append((times[ident], item))
        times[ident] += 1
    return [item for _time, item in sorted(ranked, key=lambda one: one[0])]


def _cut_list(items: Sequence[Item], most: int, what: str, how: str) -> tuple[Sequence[Item], str]:
    more = len(items) - most
    return items[:most], f"{more} more {what}: {how}" if more > 0 else ""
