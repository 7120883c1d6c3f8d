"""Builds the digest of a sweep, with the same layout as the message of a diagnosis (`verdict`). No I/O."""

from collections.abc import Iterator, Mapping, Sequence
from zoneinfo import ZoneInfo

from bot.adapters.slack.views.blocks import (
    Block,
    Element,
    File,
    Message,
    actions_block,
    bold_line,
    bullet_list,
    context_block,
    notification_text,
    rich_text_block,
    shorten_heading,
    split_into_messages,
    text_line,
    text_run,
)
from bot.adapters.slack.views.change_card import RUN_AGAIN
from bot.adapters.slack.views.evidence import full_report_text
from bot.adapters.slack.views.expected import expected_button
from bot.adapters.slack.views.next_step import Since
from bot.adapters.slack.views.report import AGAIN_MAX, SHOW_EVIDENCE, ThreadContent, remedy_messages, run_button
from bot.adapters.slack.views.status import SEVERITY_LABELS
from bot.adapters.slack.views.verdict import STILL_OPEN, name_hosts, name_sweep
from bot.core.change.approval import ChangeRecord
from bot.core.report.order import symptoms_of
from bot.core.report.report import SEVERITY_RANK, HostReport, Report, Status
from bot.core.report.request import RunProgress
from bot.core.report.verdict import Unknown, Verdict, VerdictCause, list_causes
from bot.core.sweep.digest import Digest, DigestItem, NewsKind, OpenCause, UnknownHosts
from bot.core.sweep.digest_text import (
    ENDED_OR_BETTER,
    MAX_HOST_NAMES,
    NEWS_LABELS,
    count_hosts,
    describe_canaries,
    describe_timing,
    format_age,
    list_hosts,
    list_symptoms,
)
from bot.core.sweep.schedule import next_due
from bot.core.sweep.sweep import Sweep
from bot.core.text import format_count, sanitize_text
from bot.core.timestamps import format_timestamp
from bot.core.trends.finding_kinds import CHANGED

SILENCE_ACTION = "silence.open"
"""Action id of the button that opens the silence form. Its value is the digest's key."""
MAX_ITEMS, MAX_OPEN, MAX_UNKNOWN = 10, 6, 5
"""Maximum number of entries per section of the message. The file has all of them."""
_AGED = frozenset({NewsKind.REMIND, NewsKind.WORSE, NewsKind.SETTLED, NewsKind.FLAPPING, NewsKind.BETTER})
_NEWS = {
    NewsKind.NEW: "New",
    NewsKind.REOPENED: "Recurred",
    NewsKind.WORSE: "Worse",
    NewsKind.FLAPPING: "Flapping",
    NewsKind.SETTLED: "No longer flapping, open",
    NewsKind.FORECAST: "Forecast",
    NewsKind.EVENT: "Past event",
    NewsKind.REMIND: "Still open",
    NewsKind.BETTER: "Improved",
}


def sweep_title(sweep: Sweep) -> str:
    return sanitize_text(sweep.title or sweep.name, 80)


def sweep_progress_message(sweep: Sweep, step: RunProgress) -> Message:
    title = sweep_title(sweep)
    count = f"{step.done} of {format_count(step.total, 'host')} checked so far."
    return Message(notification_text(f"{title}: {count}"), (rich_text_block(bold_line(f"{title}: ", count)),))


def quiet_message(sweep: Sweep, digest: Digest) -> Message:
    """One line for a sweep with no updates. It still mentions what is open, unknown and suppressed."""
    said = f"{name_sweep(sweep.name, digest.hosts.get(Status.OK, 0), sum(digest.hosts.values()))}, nothing new."
    count = digest.hosts.get(Status.UNKNOWN, 0)
    unknown = [f"{format_count(count, 'host')} {'is' if count == 1 else 'are'} unknown."] if count else []
    known = [*_open_sentences(digest), *unknown, *_suppressed_lines(digest)]
    faulty = sum(digest.hosts.get(status, 0) for status in (Status.CRITICAL, Status.WARNING))
    if not known and faulty:  # seen fewer than `open_after` times so far
        known = [f"Findings on {format_count(faulty, 'host')} are not confirmed yet."]
    elif not known and not digest.hosts.get(Status.OK):
        known = ["No hosts were checked."]
    line = bold_line(f"{said} ", text_run(" ".join(known), most=900))
    return Message(notification_text(said, *known), (rich_text_block(line),))


def digest_verdict(
    sweep: Sweep, digest: Digest, report: Report | None = None, changes: Sequence[ChangeRecord] = ()
) -> tuple[Verdict, Since]:
    """The open problems, worst first, and the resolved ones. `changes` are the sweep's proposals."""
    items = _list_shown_items(digest)
    fresh = [one for one in _sort_unknown(digest) if one.news]
    hosts = {host.host: host for host in report.hosts} if report else {}
    updates = [_add_remedies(_build_cause(item, digest), hosts) for item in items]
    known = [_build_known_cause(one, digest) for one in _list_followed(digest)]
    verdict = Verdict(
        heading="" if items or (fresh and not known) else _name_other_update(sweep, digest, fresh),
        sweep=sweep.name,
        hosts=sum(digest.hosts.values()),
        fine=digest.hosts.get(Status.OK, 0),
        causes=tuple(sorted([*updates, *known], key=lambda cause: SEVERITY_RANK[cause.severity])),
        open=len(_sort_open(digest)) - len(known),
        started=report.started if report else format_timestamp(digest.due),
        unknown=tuple(Unknown(hosts=one.hosts, whole=one.whole, reason=one.reason) for one in fresh),
    )
    over = [
        (place.host, place.fingerprint) for item in items if item.news is NewsKind.RESOLVED for place in item.places
    ]
    return verdict, Since(records={record.change.id: record for record in changes}, absent=frozenset(over))


def digest_footer(sweep: Sweep, digest: Digest, key: str, *, evidence: bool = False) -> tuple[Block, ...]:
    lines = [text_line(text_run(row, most=400)) for row in (*digest.missed, *_canary_lines(digest))]
    lines += [text_line(text_run(_describe_left(item), most=400)) for item in _left_items(digest)]
    blocks = [rich_text_block(*lines)] if lines else []
    still = _sort_open(digest)
    unfollowed = [_open_line(one, digest) for one in still[:MAX_OPEN] if not one.places]
    if len(still) > MAX_OPEN and not unfollowed:
        blocks.append(rich_text_block(text_line(f"{len(still) - MAX_OPEN} more still open: see the file.")))
    sections = (
        (STILL_OPEN, unfollowed, len(still) - MAX_OPEN),
        ("Unknown", list(_unknown_lines(digest)), len(digest.blind) - MAX_UNKNOWN),
    )
    for title, rows, left in sections:
        if rows:
            more = [text_line(f"and {left} more in the file")] if left > 0 else []
            blocks.append(rich_text_block(bold_line(title), bullet_list(rows), *more))
    buttons = [run_button(SHOW_EVIDENCE, "Evidence", digest.run)] if evidence else []
    lost = ",".join(dict.fromkeys(host for one in digest.blind if one.news for host in one.hosts))
    if 0 < len(lost) <= AGAIN_MAX:
        what = format_count(lost.count(",") + 1, "host") if "," in lost else lost
        buttons.append(run_button(RUN_AGAIN, f"Diagnose {what}", lost))
    if silenceable_findings(digest):
        label = {"accessibility_label": "Silence a finding of this sweep"}
        buttons.append(run_button(SILENCE_ACTION, "Silence…", key) | label)
        buttons += [expected_button(digest.run)] if evidence else []
    blocks += [actions_block(*buttons)] if buttons else []
    small = f"{sweep_title(sweep)}. {count_hosts(digest)}. {_describe_next(sweep, digest)}"
    blocks.append(context_block(" ".join([small, *_suppressed_lines(digest)])))
    return tuple(blocks)


def split_digest(message: Message) -> tuple[Message, ...]:
    return split_into_messages(message.text, message.blocks)


def build_digest_thread(sweep: Sweep, digest: Digest, report: Report | None, pages: str = "") -> ThreadContent:
    """Build the thread: manual steps for new findings without a fix, and a file if the digest was truncated."""
    del pages  # the evidence links to them
    messages: Sequence[Message] = ()
    if report is not None:
        causes = digest_verdict(sweep, digest, report)[0].causes
        over = {place.fingerprint for item in digest.items if item.news in ENDED_OR_BETTER for place in item.places}
        skipped = [cause for cause in causes if cause.known or any(mark in over for _, mark in cause.places)]
        messages = tuple(remedy_messages(report, causes, skipped))
    if not is_digest_shortened(digest):
        return ThreadContent(tuple(messages))
    text = full_digest_text(sweep, digest) + (f"\n{full_report_text(report)}" if report is not None else "")
    file = File(f"netdiag-{sanitize_text(digest.run, 40)}.txt", f"Full digest of {sweep_title(sweep)}", text)
    said = "The full digest is in the attached file."
    return ThreadContent((*messages, Message(notification_text(said), (context_block(said),))), (file,))


def silenceable_findings(digest: Digest) -> tuple[tuple[str, str, tuple[str, ...]], ...]:
    found: dict[str, tuple[str, dict[str, None]]] = {}
    for item in digest.items:
        if item.news not in ENDED_OR_BETTER:
            hosts = found.setdefault(item.id, (item.title or item.id, {}))[1]
            hosts.update(dict.fromkeys(place.host for place in item.places))
    for still in digest.open:
        found.setdefault(still.id, (still.title or still.id, {}))[1].update(dict.fromkeys(still.hosts))
    return tuple((ident, title, tuple(hosts)) for ident, (title, hosts) in found.items())


def is_digest_shortened(digest: Digest) -> bool:
    many = [sum(item.news is news for item in digest.items) > MAX_ITEMS for news in NewsKind]
    crowds = [len(item.places) > MAX_HOST_NAMES for item in digest.items] + [
        len(still.hosts) > MAX_HOST_NAMES for still in digest.open
    ]
    unknown = [len(unknown.hosts) > MAX_HOST_NAMES for unknown in digest.blind]
    return any([*many, *crowds, *unknown, len(digest.open) > MAX_OPEN, len(digest.blind) > MAX_UNKNOWN])


def full_digest_text(sweep: Sweep, digest: Digest) -> str:
    lines = [
        f"{sweep_title(sweep)}, sweep {sweep.name}, due {format_timestamp(digest.due)}, run {digest.run}",
        count_hosts(digest),
    ]
    lines += [sanitize_text(row, 1_000) for row in digest.missed]
    for item in digest.items:
        lines += [
            "",
            f"{NEWS_LABELS[item.news]}: {SEVERITY_LABELS[item.severity]} {item.id} {sanitize_text(item.title)}",
        ]
        lines += [
            f"  {place.host} since {format_timestamp(place.since)}: {sanitize_text(place.summary, 2_000)}"
            for place in item.places
        ]
    for still in digest.open:
        lines += [
            "",
            f"still open: {SEVERITY_LABELS[still.severity]} {still.id}, oldest since {format_timestamp(still.oldest)}",
        ]
        lines += [f"  {place.host}: {sanitize_text(place.summary, 2_000)}" for place in still.places]
        lines += [] if still.places else [f"  {', '.join(still.hosts)}"]
    for unknown in digest.blind:
        lines += ["", f"? {sanitize_text(unknown.reason, 1_000)}", f"  {', '.join(unknown.hosts)}"]
    lines += [""] + [f"suppressed: {row}" for row in _suppressed_lines(digest)]
    return "\n".join(lines) + "\n"


def _list_shown_items(digest: Digest) -> list[DigestItem]:
    items = [item for item in digest.items if item.news is not NewsKind.LEFT and not item.folded]
    return sorted(items, key=lambda item: list(NewsKind).index(item.news))


def _list_followed(digest: Digest) -> list[OpenCause]:
    """The open problems whose lines follow their fixes. A digest that an earlier release stored has none."""
    return [one for one in _sort_open(digest)[:MAX_OPEN] if one.places]


def _build_cause(item: DigestItem, digest: Digest) -> VerdictCause:
    age = f" for {format_age(min(place.since for place in item.places), digest.due)}" if item.places else ""
    label = _NEWS.get(item.news, "") + (age if item.news in _AGED else "")
    if item.news in (NewsKind.NEW, NewsKind.REOPENED) and any(place.period for place in item.places):
        label = "Keeps recurring"
    is_over = item.news is NewsKind.RESOLVED
    comes_and_goes = item.news in (NewsKind.EVENT, NewsKind.FLAPPING) or item.id == CHANGED
    update = {"in_progress": is_over or not comes_and_goes, "is_event": item.news is NewsKind.EVENT}
    return _describe_line(item, label, digest).model_copy(update=update)


def _build_known_cause(one: OpenCause, digest: Digest) -> VerdictCause:
    label = f"{STILL_OPEN} for {format_age(one.oldest, digest.due)}{', flapping' if one.flapping else ''}"
    comes_and_goes = one.flapping or one.id == CHANGED or any(place.last_seen for place in one.places)
    return _describe_line(one, label, digest).model_copy(update={"known": True, "in_progress": not comes_and_goes})


def _describe_line(line: DigestItem | OpenCause, label: str, digest: Digest) -> VerdictCause:
    first = line.places[0] if line.places else None
    harm = (first.harm if first else "") or line.title or line.id
    short = (first.short or first.summary) if first else ""
    if line.id == CHANGED and short:  # its title does not name the setting
        harm, short = short, ""
    return VerdictCause(
        id=line.id,
        severity=line.severity,
        harm=harm,
        relief=first.relief if first else "",
        short=short,
        places=tuple((place.host, place.fingerprint) for place in line.places),
        alike=len({place.harm or place.summary for place in line.places}) <= 1,
        news=", ".join(filter(None, (label, describe_timing(line, digest.due)))) if label else "",
        symptoms=list_symptoms(line),
    )


def _add_remedies(cause: VerdictCause, hosts: Mapping[str, HostReport]) -> VerdictCause:
    """Add the fixes and manual steps of this line's own findings, if the run's report is still stored."""
    places, reduced = set(cause.places), []
    for host in (hosts[name] for name in cause.hosts if name in hosts):
        own = [finding for finding in host.findings if (host.host, finding.fingerprint) in places]
        symptoms = [symptom for finding in own for symptom in symptoms_of(host, finding)]
        reduced.append(host.model_copy(update={"findings": (*own, *symptoms)}))
    found = list_causes(reduced)
    if not found:
        return cause
    return cause.model_copy(update={"fixes": found[0].fixes, "refused": found[0].refused, "by_hand": found[0].by_hand})


def _name_other_update(sweep: Sweep, digest: Digest, fresh: Sequence[UnknownHosts]) -> str:
    """The update of a digest that has no items."""
    if not fresh:
        return _calm_heading(sweep, digest)
    what = "could not be checked" if fresh[0].whole else "some checks are incomplete"
    return f"{name_hosts(fresh[0].hosts, MAX_HOST_NAMES)}: {what}"


def _calm_heading(sweep: Sweep, digest: Digest) -> str:
    if digest.sighted:
        return f"{name_hosts(digest.sighted, MAX_HOST_NAMES)}: reachable again"
    return f"{sweep_title(sweep)}: nothing new"


def _sort_open(digest: Digest) -> list[OpenCause]:
    ordered = sorted(digest.open, key=lambda one: (SEVERITY_RANK[one.severity], -len(one.hosts)))
    found: dict[tuple[object, ...], OpenCause] = {}
    for one in ordered:
        found.setdefault((one.hosts, _name_open(one)), one)
    return list(found.values())


def _name_open(one: OpenCause) -> str:
    return one.harm or one.title or one.id


def _open_line(one: OpenCause, digest: Digest) -> Element:
    flapping = ", flapping" if one.flapping else ""
    age = format_age(one.oldest, digest.due)
    names = shorten_heading(name_hosts(one.hosts, MAX_HOST_NAMES), *one.hosts)
    return bold_line(f"{names}: ", text_run(f"{_name_open(one)}, for {age}{flapping}"))


def _open_sentences(digest: Digest) -> Iterator[str]:
    ordered = _sort_open(digest)
    for one in ordered[:2]:
        hosts = name_hosts(one.hosts, MAX_HOST_NAMES)
        yield f"Still open for {format_age(one.oldest, digest.due)}: {hosts}, {sanitize_text(_name_open(one))}."
    if len(ordered) > 2:  # noqa: PLR2004 - those above
        yield f"{len(ordered) - 2} more still open."


def _sort_unknown(digest: Digest) -> list[UnknownHosts]:
    return sorted(digest.blind, key=lambda one: (not one.news, not one.whole, -len(one.hosts)))


def _unknown_lines(digest: Digest) -> Iterator[Element]:
    told = bool(_list_shown_items(digest) or _list_followed(digest))
    found: dict[tuple[object, ...], list[UnknownHosts]] = {}
    for one in _sort_unknown(digest):
        if told or not one.news:
            found.setdefault((one.hosts, one.news, one.whole), []).append(one)
    for one, *more in list(found.values())[:MAX_UNKNOWN]:
        what = "could not be checked. " if one.whole else "some checks are incomplete. "
        why = f"{one.reason} (and {format_count(len(more), 'more reason')})" if more else one.reason
        fresh = [text_run("New: ", bold=True)] if one.news else []
        yield text_line(
            *fresh,
            text_run(f"{name_hosts(one.hosts, MAX_HOST_NAMES)}: ", bold=True),
            text_run(f"{what}Reason: {why}", most=350),
        )
    if digest.sighted:
        yield bold_line(f"{name_hosts(digest.sighted, MAX_HOST_NAMES)}: ", "reachable again")


def _left_items(digest: Digest) -> list[DigestItem]:
    return [item for item in digest.items if item.news is NewsKind.LEFT][:MAX_ITEMS]


def _describe_left(item: DigestItem) -> str:
    """A removed host is not reported as healthy, because nothing checks it any more."""
    title = sanitize_text(item.title or item.id, 150)
    return f"Removed from the inventory and no longer checked: {list_hosts(item)} ({title}, {item.severity})."


def _canary_lines(digest: Digest) -> Iterator[str]:
    limited = [item for item in digest.items if item.canaries]
    yield from dict.fromkeys(f"{sanitize_text(one.title or one.id, 150)}: {describe_canaries(one)}." for one in limited)


def _suppressed_lines(digest: Digest) -> list[str]:
    return [
        f"Suppressed: {format_count(held.count, 'finding')} (worst: {held.worst}), "
        f"{sanitize_text(held.brief or held.why, 250)}."
        for held in digest.held
    ]


def _describe_next(sweep: Sweep, digest: Digest) -> str:
    due = next_due(sweep, digest.due) if sweep.enabled else None
    if due is None:
        return "No further run is scheduled."
    return f"Next run: {due.astimezone(ZoneInfo(sweep.zone)):%A %H:%M} {sweep.zone}."
