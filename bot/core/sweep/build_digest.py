"""Builds the digest of a sweep run: the faults that the channel does not know yet, grouped by cause."""

from collections.abc import Iterable, Sequence
from dataclasses import asdict

from bot.core.faults.fault import HOST_UNREAD
from bot.core.faults.lifecycle import PRESENT_STAGES, unknown_checks_fingerprint, unreadable_host_fingerprint
from bot.core.report.order import WORST_FIRST, list_switched_off, reasons_for_unknown
from bot.core.report.report import SEVERITY_RANK, HostReport, Report, Severity
from bot.core.sweep.channel_state import make_notification
from bot.core.sweep.digest import Digest, FaultNotification, NewsKind, Suppressed, UnknownHosts
from bot.core.sweep.digest_input import DigestInput
from bot.core.sweep.digest_lines import build_items, list_open_causes
from bot.core.sweep.news import FaultNews, collect_news, fault_key
from bot.core.sweep.suppression import Suppression, find_suppression
from bot.core.text import sanitize_text

HEAT_MAP_COLUMNS = 24
"""Number of runs in the heat map, including the current one."""


def build_digest(scene: DigestInput) -> Digest:
    known = {fault_key(fault): fault for fault in scene.faults}
    found = [*collect_news(scene, known)]
    to_post = [piece for piece in found if not (piece.held or piece.silent)]
    recorded = [piece for piece in found if piece.silent or not piece.held]
    off = list_switched_off(scene.report.tuned)
    causes = [piece for piece in to_post if piece.is_item and piece.fault.id not in off]
    items = build_items(scene, causes, known, recorded)
    unknown_hosts, readable_again = _group_unknown_hosts(scene.report, to_post)
    heard = tuple(_notify(scene, piece) for piece in recorded)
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
        open=list_open_causes(scene, known, recorded),
        blind=unknown_hosts,
        sighted=readable_again,
        held=_count_suppressed(scene, found),
        off=off,
        moved=scene.moved,
        missed=missed,
        grid={
            one.host: (*scene.statuses.get(one.host, ()), one.status)[-HEAT_MAP_COLUMNS:] for one in scene.report.hosts
        },
        heard=heard,
        quiet=not (items or readable_again or missed or any(part.news for part in unknown_hosts)),
    )


def _notify(scene: DigestInput, piece: FaultNews) -> FaultNotification:
    event = piece.news is NewsKind.EVENT
    folded = piece.folded and piece.silent and not event
    return make_notification(piece.fault, scene.sweep.channel, scene.now, scene.report.run, event=event, folded=folded)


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
