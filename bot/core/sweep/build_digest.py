"""Builds the digest of a sweep run: the faults that the channel does not know yet, grouped by cause."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict

from bot.core.faults import silence
from bot.core.faults.fault import ENDED_STAGES, HOST_UNREAD, NETDIAG_PLAYBOOK, Fault
from bot.core.faults.lifecycle import PRESENT_STAGES, unknown_checks_fingerprint, unreadable_host_fingerprint
from bot.core.report.order import WORST_FIRST, list_switched_off, reasons_for_unknown
from bot.core.report.report import SEVERITY_RANK, HostReport, Report, Severity
from bot.core.sweep.channel_state import make_notification
from bot.core.sweep.digest import AffectedHost, Digest, DigestItem, NewsKind, OpenCause, Suppressed, UnknownHosts
from bot.core.sweep.digest_input import DigestInput
from bot.core.sweep.news import FaultKey, FaultNews, collect_news, ended_with_cause, fault_key, is_covered_by_cause
from bot.core.sweep.suppression import Suppression, find_suppression
from bot.core.text import sanitize_text

HEAT_MAP_COLUMNS = 24
"""Number of runs in the heat map, including the current one."""

_NUMBER = re.compile(r"\d[\d,.]*")
"""The impact may differ between hosts only in its figures: "about 500 connections/s"."""
_NEWS_ORDER = {kind: number for number, kind in enumerate(NewsKind)}


def build_digest(scene: DigestInput) -> Digest:
    known = {fault_key(fault): fault for fault in scene.faults}
    found = [*collect_news(scene, known)]
    to_post = [piece for piece in found if not piece.held]
    off = list_switched_off(scene.report.tuned)
    causes = [piece for piece in to_post if piece.is_item and piece.fault.id not in off]
    items = _build_items(causes, known, scene.report.run)
    unknown_hosts, readable_again = _group_unknown_hosts(scene.report, to_post)
    reported, silently = [piece.fault for piece in to_post], ended_with_cause(scene, known)
    missed = () if scene.quiet or scene.capped else scene.missed
    return Digest(
        sweep=scene.sweep.name,
        due=scene.due,
        run=scene.report.run,
        begun=scene.begun,
        seconds=scene.report.seconds,
        hosts={status: sum(host.status is status for host in scene.report.hosts) for status in WORST_FIRST},
        before=scene.before.hosts if scene.before else None,
        items=items,
        open=_open_causes(scene, known, {*map(fault_key, reported)}),
        blind=unknown_hosts,
        sighted=readable_again,
        held=_count_suppressed(scene, found),
        off=off,
        moved=scene.moved,
        missed=missed,
        grid={
            one.host: (*scene.statuses.get(one.host, ()), one.status)[-HEAT_MAP_COLUMNS:] for one in scene.report.hosts
        },
        heard=tuple(
            make_notification(fault, scene.sweep.channel, scene.now, scene.report.run)
            for fault in (*reported, *silently)
        ),
        quiet=not (items or readable_again or missed or any(part.news for part in unknown_hosts)),
    )


def _build_items(parts: Sequence[FaultNews], known: Mapping[FaultKey, Fault], run: str) -> tuple[DigestItem, ...]:
    groups: dict[tuple[NewsKind, str, str], list[Fault]] = {}
    for piece in parts:
        groups.setdefault((piece.news, piece.fault.playbook, piece.fault.id), []).append(piece.fault)
    below: dict[FaultKey, dict[str, None]] = {}
    for fault in known.values():
        if fault.under and fault.stage in PRESENT_STAGES:
            below.setdefault((fault.host, fault.under), {})[fault.id] = None
    items = [_build_item(kind, found, below, run) for (kind, _, _), found in groups.items()]
    return tuple(
        sorted(items, key=lambda item: (_NEWS_ORDER[item.news], SEVERITY_RANK[item.severity], -len(item.places)))
    )


def _build_item(
    kind: NewsKind, found: Sequence[Fault], below: Mapping[FaultKey, Iterable[str]], run: str
) -> DigestItem:
    first = min(found, key=lambda fault: SEVERITY_RANK[fault.severity])
    return DigestItem(
        news=kind,
        id=first.id,
        playbook=first.playbook,
        title=first.title,
        severity=first.severity,
        places=tuple(
            AffectedHost(
                host=fault.host,
                fingerprint=fault.fingerprint,
                summary=fault.summary,
                since=fault.since,
                severity=fault.severity,
                run=run,
                harm=fault.harm,
                relief=fault.relief,
                short=fault.short,
            )
            for fault in sorted(found, key=lambda fault: SEVERITY_RANK[fault.severity])
        ),
        explains=tuple(dict.fromkeys(ident for fault in found for ident in below.get(fault_key(fault), ()))),
    )


def _open_causes(inputs: DigestInput, known: Mapping[FaultKey, Fault], now: set[FaultKey]) -> tuple[OpenCause, ...]:
    groups: dict[tuple[str, str], list[Fault]] = {}
    for fault in inputs.faults:
        if fault_key(fault) not in now and _is_known_and_open(inputs, fault, known):
            groups.setdefault((fault.playbook, fault.id), []).append(fault)
    found = [
        OpenCause(
            id=faults[0].id,
            playbook=faults[0].playbook,
            title=faults[0].title,
            severity=min((fault.severity for fault in faults), key=SEVERITY_RANK.__getitem__),
            hosts=tuple(dict.fromkeys(fault.host for fault in faults)),
            oldest=min(fault.since for fault in faults),
            flapping=any(fault.flapping for fault in faults),
            harm=faults[0].harm if len({_NUMBER.sub("", fault.harm) for fault in faults}) == 1 else "",
        )
        for faults in groups.values()
    ]
    return tuple(sorted(found, key=lambda part: (SEVERITY_RANK[part.severity], -len(part.hosts), part.oldest)))


def _is_known_and_open(inputs: DigestInput, fault: Fault, known: Mapping[FaultKey, Fault]) -> bool:
    notified = fault.told.get(inputs.sweep.channel)
    return (
        notified is not None
        and notified.stage not in ENDED_STAGES
        and (fault.stage in PRESENT_STAGES or fault.flapping)
        and (fault.playbook != NETDIAG_PLAYBOOK or fault.flapping)
        and not is_covered_by_cause(fault, known)
        and fault.host not in inputs.maintenance
        and silence.find_silence(inputs.silences, inputs.hosts[fault.host], fault.id, inputs.now, fault.subject) is None
    )


def _group_unknown_hosts(
    report: Report, to_post: Sequence[FaultNews]
) -> tuple[tuple[UnknownHosts, ...], tuple[str, ...]]:
    fresh = {
        fault_key(piece.fault)
        for piece in to_post
        if piece.news not in (NewsKind.RESOLVED, NewsKind.LEFT, NewsKind.FLAPPING)
    }
    groups: dict[tuple[str, bool, bool], dict[str, None]] = {}
    for host in report.hosts:
        for reason, whole in _unknown_reasons(host):
            place = unreadable_host_fingerprint(host.host) if whole else unknown_checks_fingerprint(host.host, reason)
            groups.setdefault((reason, whole, (host.host, place) in fresh), {})[host.host] = None
    found = [
        UnknownHosts(reason=reason, hosts=tuple(hosts), whole=whole, news=new)
        for (reason, whole, new), hosts in groups.items()
    ]
    again = tuple(
        dict.fromkeys(
            piece.fault.host for piece in to_post if piece.fault.id == HOST_UNREAD and piece.news is NewsKind.RESOLVED
        )
    )
    return tuple(sorted(found, key=lambda part: (not part.whole, not part.news, -len(part.hosts)))), again


def _unknown_reasons(host: HostReport) -> Iterable[tuple[str, bool]]:
    if host.failure is not None:
        yield sanitize_text(host.failure.describe_without(host.host)), True
    yield from ((sanitize_text(unknown.reason), False) for unknown in reasons_for_unknown(host))


def _count_suppressed(inputs: DigestInput, parts: Sequence[FaultNews]) -> tuple[Suppressed, ...]:
    """Count suppressed findings by reason. Those under maintenance are not faults, so they come from the report."""
    groups: dict[Suppression, list[Severity]] = {}
    for piece in parts:
        if piece.held and (suppression := find_suppression(inputs, piece.fault, piece.news)):
            groups.setdefault(suppression, []).append(piece.fault.severity)
    known = {fault_key(fault) for fault in inputs.faults if fault.stage in PRESENT_STAGES}
    for host in inputs.report.hosts:
        for finding in host.findings:
            if host.host in inputs.maintenance and (host.host, finding.fingerprint) not in known:
                suppression = Suppression(f"maintenance: {inputs.maintenance[host.host]}")
                groups.setdefault(suppression, []).append(finding.severity)
    return tuple(
        Suppressed(**asdict(why), count=len(found), worst=min(found, key=SEVERITY_RANK.__getitem__))
        for why, found in groups.items()
    )
