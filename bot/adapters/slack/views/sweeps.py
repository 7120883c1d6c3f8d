"""Builds the lists of sweeps and silences, and the responses to commands about them. No I/O."""

from collections.abc import Iterator, Sequence
from datetime import datetime

from bot.adapters.slack.views.blocks import (
    DAY_AND_TIME,
    Element,
    Message,
    actor_mention,
    bold_line,
    bullet_list,
    context_block,
    end_sentence,
    fallback_text,
    header_block,
    local_time,
    rich_text_block,
    split_into_messages,
    text_line,
    text_run,
)
from bot.core.faults.silence import Silence
from bot.core.sweep.digest_text import ENDED_OR_BETTER, format_age
from bot.core.sweep.run import RunPhase, SweepRun
from bot.core.text import format_count, sanitize_text
from bot.core.timestamps import format_timestamp
from bot.engine.ports.desks import SweepList, SweepStatus

MAX_ROWS = 30
CELL_MAX = 90
NO_SWEEPS = "No sweeps are configured: hosts are checked only on request. Define sweeps in inventory/sweeps.yaml."
NO_SILENCES = "Nothing is silenced."


def format_sweep_table(known: SweepList, now: datetime, name: str = "/netdiag") -> Message:
    """List all sweeps. Despite the name this is a list, because a table does not fit on a phone."""
    head = f"Sweeps: {len(known.sweeps)}"
    small = f"{name} sweep NAME now  ·  {name} sweep NAME pause 2h REASON  ·  {name} sweep NAME resume"
    left = [f"and {len(known.sweeps) - MAX_ROWS} more: netdiag sweep"] if len(known.sweeps) > MAX_ROWS else []
    body = bullet_list(format_sweep_lines(known, now)) if known.sweeps or known.trouble else text_line(NO_SWEEPS)
    told = [f"{one.sweep.name}: {_sweep_state(one, now)}" for one in known.sweeps[:6]] or [known.trouble or NO_SWEEPS]
    blocks = (header_block(head), rich_text_block(body), *([context_block(*left, small)] if known.sweeps else []))
    return split_into_messages(fallback_text(head, *told), blocks)[0]


def format_sweep_lines(known: SweepList, now: datetime) -> Iterator[Element]:
    if known.trouble:
        yield bold_line("▲ ", text_run(known.trouble))
    for one in known.sweeps[:MAX_ROWS]:
        last = (
            f"Last run {format_age(one.last.due, now)} ago: {_run_outcome(one.last)}." if one.last else "Not run yet."
        )
        told = text_run(f"{one.schedule[:CELL_MAX]}. {last} ", most=400)
        yield bold_line(f"{one.sweep.name}: ", told, *_next_run(one))


def _next_run(one: SweepStatus) -> Iterator[Element]:
    if one.pause is not None:
        yield text_run("Paused")
        yield from _describe_pause(one)
    elif one.running is not None or one.next is None:
        yield text_run("Running now." if one.running else "Disabled.")
    else:
        yield text_run("Next: ")
        yield local_time(format_timestamp(one.next))
        yield text_run(".")


def format_silences(known: Sequence[Silence], name: str = "/netdiag") -> Message:
    head = f"Silences: {len(known)}"
    rows = bullet_list(format_silence(one) for one in known) if known else text_line(NO_SILENCES)
    blocks = (header_block(head), rich_text_block(rows), context_block(f"To end one early: {name} unsilence ID"))
    text = fallback_text(head, *(f"{one.hosts} {one.findings}: {one.why}" for one in known[:4]))
    return split_into_messages(text, blocks)[0]


def format_silence(one: Silence) -> Element:
    return text_line(*_describe_silence(one), " ", text_run(one.id, code=True, most=60))


def _describe_silence(one: Silence) -> Iterator[Element]:
    yield text_run(_describe_findings(one.findings), bold=True, most=400)
    yield text_run(f" on {one.hosts} until ", most=300)
    yield local_time(format_timestamp(one.until), DAY_AND_TIME)
    yield text_run(", by ")
    yield actor_mention(one.owner)
    yield text_run(f": {end_sentence(one.why)}", most=300)


def confirm_silence(one: Silence, name: str = "/netdiag") -> Message:
    said = f"Silenced: {_describe_findings(one.findings)} on {sanitize_text(one.hosts, 200)}"
    blocks = (
        rich_text_block(bold_line("Silenced: ", *_describe_silence(one))),
        context_block(
            f"Sweeps keep checking, and report it when the silence expires. To end it: {name} unsilence {one.id}"
        ),
    )
    return Message(fallback_text(said, one.why), blocks)


def confirm_silence_end(one: Silence) -> Message:
    said = f"{_describe_findings(one.findings)} on {sanitize_text(one.hosts, 200)} will be reported again."
    return Message(fallback_text(said), (rich_text_block(bold_line("Silence ended: ", said)),))


def confirm_sweep_start(fire: SweepRun, channel: str) -> Message:
    told = (
        [text_run(" Results will be posted in "), {"type": "channel", "channel_id": channel}, text_run(".")]
        if channel
        else []
    )
    said = f"Running sweep {fire.sweep}."
    return Message(fallback_text(said), (rich_text_block(bold_line(said, *told)),))


def confirm_pause(one: SweepStatus, name: str = "/netdiag") -> Message:
    blocks = (
        rich_text_block(bold_line(f"The {one.sweep.name} sweep is paused", *_describe_pause(one))),
        context_block(f"To resume it: {name} sweep {one.sweep.name} resume"),
    )
    return Message(fallback_text(f"The {one.sweep.name} sweep is paused", one.pause.why if one.pause else ""), blocks)


def confirm_resume(one: SweepStatus) -> Message:
    ahead = [text_run(" Next: "), local_time(format_timestamp(one.next))] if one.next is not None else []
    said = f"The {one.sweep.name} sweep has resumed."
    return Message(fallback_text(said), (rich_text_block(bold_line(said, *ahead)),))


def _describe_findings(pattern: str) -> str:
    return "every finding" if pattern == "*" else sanitize_text(pattern, 400)


def _describe_pause(one: SweepStatus) -> Iterator[Element]:
    if one.pause is not None:
        yield text_run(" until ")
        yield local_time(format_timestamp(one.pause.until), DAY_AND_TIME)
        yield text_run(", by ")
        yield actor_mention(one.pause.by)
        yield text_run(f": {end_sentence(one.pause.why)}", most=300)


def _sweep_state(one: SweepStatus, now: datetime) -> str:
    if one.pause is not None:
        return f"‖ paused for {format_age(now, one.pause.until)} more"
    if one.running is not None:
        return "… running"
    return "enabled" if one.sweep.enabled else "disabled"


def _run_outcome(run: SweepRun) -> str:
    if run.digest is None:
        return f"{run.phase}{': ' + sanitize_text(run.why, 60) if run.why else ''}"
    news = sum(item.news not in ENDED_OR_BETTER for item in run.digest.items)
    told = [format_count(news, "update")] * (news > 0) + [f"{len(run.digest.open)} open"] * bool(run.digest.open)
    unknown = len({host for unknown in run.digest.blind if unknown.whole for host in unknown.hosts})
    told += [f"{format_count(unknown, 'host')} unknown"] * (unknown > 0)
    untold = " (not posted yet)" if run.phase is RunPhase.JUDGED else ""
    return (", ".join(told) or "nothing to report") + untold
