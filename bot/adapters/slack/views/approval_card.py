"""Builds the text of a card that is waiting for approval. No I/O."""

from collections.abc import Iterator
from itertools import groupby
from operator import itemgetter

from bot.adapters.slack.views.approver_notice import join_mentions, mention_element
from bot.adapters.slack.views.blocks import (
    MACHINE_ACTORS,
    Element,
    Message,
    actor_mention,
    bold_line,
    bullet_list,
    clock_time,
    end_sentence,
    fixed_width_text,
    header_block,
    notification_text,
    rich_text_block,
    shorten_heading,
    text_line,
    text_run,
)
from bot.adapters.slack.views.card_context import CardContext
from bot.adapters.slack.views.card_progress import format_voters
from bot.adapters.slack.views.change_details import TEXT_LIMIT, format_command
from bot.core.change.approval import ChangeRecord
from bot.core.change.approvers import Approver
from bot.core.change.change import Change, Plan
from bot.core.change.sequence import list_irreversible_steps, list_steps, overall_risk
from bot.core.change.wording import (
    describe_change_hosts,
    describe_failure,
    describe_impact,
    describe_other_hosts,
    describe_persistence,
    describe_steps,
    describe_undo,
    describe_verification,
    format_step,
)
from bot.core.text import format_count, sanitize_text

HEADING_MAX = 150
MAX_COMMAND_LENGTH = 90
"""The length of a command that takes two lines on a phone. Longer ones are described instead."""
MAX_COMMANDS = 3


def write_approval_text(record: ChangeRecord, context: CardContext) -> Message:
    """The card without its buttons. The last block goes below the buttons."""
    change = record.change
    heading = shorten_heading(f"{describe_change_hosts(change)}: {describe_steps(change)}?", change.host)
    heading_fits = len(sanitize_text(heading, TEXT_LIMIT)) <= HEADING_MAX
    if heading_fits:
        intro = []
    else:
        intro = [text_line(text_run(describe_steps(change), bold=True, max_length=TEXT_LIMIT))]
    impact = shorten_heading(f"{change.host}: {change.because}", change.host)
    if change.reverts:
        summary = heading
        question = "A rollback needs approval."
    else:
        summary = end_sentence(impact) if change.because else heading
        question = f"Approve {format_step(change) or 'a fix'}?"
    text = notification_text(summary, question, f"{overall_risk(change).capitalize()} risk.")
    blocks = (
        header_block(heading if heading_fits else f"{change.host}: approve this change?"),
        rich_text_block(*intro, *_describe_commands(change), *_consequences(change)),
        rich_text_block(text_line(*_approver_line(record, context)), *list_vote_reasons(record)),
    )
    return Message(text, blocks)


def _approver_line(record: ChangeRecord, context: CardContext) -> Iterator[Element]:
    missing_approvals = record.people - len(record.votes)
    if record.votes:
        yield text_run(f"Approved by {format_voters(record)}. ", bold=True)
    approvers = context.approvers or tuple(Approver(group) for group in record.groups)
    noun = "more approval" if record.votes else "approval"
    yield text_run(f"Needs {format_count(missing_approvals, noun)}")
    mentions = [mention_element(approver.name, approver.slack_id) for approver in approvers]
    if approvers:
        yield text_run(" from ")
        yield from join_mentions(mentions, "and" if missing_approvals == len(approvers) else "or")
    if record.approval_reason and not record.votes:
        yield text_run(f", because {record.approval_reason}", max_length=TEXT_LIMIT)
    yield from (text_run(" · expires "), clock_time(record.change.expires, context.now))
    yield text_run(" · rollback requested by " if record.change.reverts else " · requested by ")
    yield from mention_requester(record)
    if context.claimed_by:
        yield from (text_run(" · "), actor_mention(context.claimed_by), text_run(" is on it"))


def list_vote_reasons(record: ChangeRecord) -> list[Element]:
    return [text_line(text_run(f"{vote.person}: {vote.why}", max_length=1_000)) for vote in record.votes if vote.why]


def mention_requester(record: ChangeRecord) -> Iterator[Element]:
    requester = record.change.requester
    kind, _, name = record.asker.partition(":")
    if kind in ("schedule", "alert"):
        owner = f" (owner: {requester})" if requester != record.asker else ""
        yield text_run(f"the {name} {MACHINE_ACTORS[kind]}{owner}", max_length=240)
    elif kind in MACHINE_ACTORS:
        yield text_run(f"{requester}'s " if requester != record.asker else "the ", max_length=120)
        yield actor_mention(record.asker)
    else:
        yield actor_mention(requester)


def _describe_commands(change: Change) -> Iterator[Element]:
    commands = (line for step in list_steps(change) for line in _list_commands(step.plan))
    for is_code, lines in groupby(commands, itemgetter(1)):
        texts = [text for text, _ in lines]
        if is_code:
            yield fixed_width_text(texts)
        else:
            yield bullet_list(text_run(text, max_length=TEXT_LIMIT) for text in texts)


def _list_commands(plan: Plan) -> list[tuple[str, bool]]:
    """The lines that show a plan, each with whether it is a command and not a sentence."""
    if plan.runs:
        return [(format_command(plan.runs), True)]
    commands = [format_command(argv) for argv in plan.steps]
    if len(plan.told) == len(commands):
        # A short command stands for itself between the sentences.
        return [
            (command, True) if sentence == " ".join(argv) else (sentence, False)
            for sentence, command, argv in zip(plan.told, commands, plan.steps, strict=True)
        ]
    if len(commands) <= MAX_COMMANDS and max(map(len, commands)) <= MAX_COMMAND_LENGTH:
        return [(command, True) for command in commands]
    effect = end_sentence(plan.does or plan.summary)
    noun = "commands" if len(commands) > 1 else "command"
    return [(f"{effect} Details has the {noun}.", False)]


def _consequences(change: Change) -> Iterator[Element]:
    """One line for each thing that an approver has to weigh. Details has the effect of each step."""
    steps = list_steps(change)
    reason = f"“{change.reason}”" if change.reason else change.because
    explanation = [
        end_sentence(text) for text in (reason, *(step.say for step in steps)) if text and not change.reverts
    ]
    labeled_texts = (
        (format_step(change).capitalize() or "Why", " ".join(explanation)),
        (f"{overall_risk(change).capitalize()} risk", describe_impact(change)),
        ("Rollback", _describe_rollback(change)),
        ("Does not fix", "" if change.later else change.plan.not_fixed),
        ("Not persistent", describe_persistence(change)),
        ("Persistent", "it also survives a reboot" if any(step.plan.lasting for step in steps) else ""),
        ("Verification", describe_verification(change)),
        ("Then", describe_other_hosts(change) or _describe_next(change)),
    )
    for name, text in labeled_texts:
        if text:
            yield bold_line(f"{name}: ", text_run(end_sentence(text), max_length=TEXT_LIMIT))


def _describe_rollback(change: Change) -> str:
    if not (undo := describe_undo(change)):
        return "none"
    unreachable_clause = f"the host is unreachable for {change.confirm_within} s."
    trigger_text = f"Automatic if a step fails or {unreachable_clause}"
    if change.later and change.keeps:
        trigger_text = f"Automatic if {unreachable_clause} If a step fails, {describe_failure(change)}."
    irreversible_notes = [
        f"The step “{step.plan.title or step.plan.summary}” cannot be rolled back."
        for step in list_irreversible_steps(change)
    ]
    return " ".join((end_sentence(undo), trigger_text, *irreversible_notes))


def _describe_next(change: Change) -> str:
    next_step = change.then
    if next_step and next_step.expected and next_step.title:
        return f"{next_step.title}, which needs a separate approval"
    return ""
