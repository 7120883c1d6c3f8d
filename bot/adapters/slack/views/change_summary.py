"""Builds the *Details* modal: what each step does, in execution order. *Full program* has the exact text. No I/O."""

from collections.abc import Iterator, Sequence
from itertools import zip_longest
from typing import Any

from bot.adapters.slack.views.blocks import (
    Element,
    actions_block,
    bold_line,
    build_button,
    bullet_list,
    context_block,
    end_sentence,
    fixed_width_text,
    modal_view,
    rich_text_block,
    text_line,
    text_run,
)
from bot.adapters.slack.views.change_details import TEXT_LIMIT, build_history_blocks, format_command
from bot.core.change.approval import ChangeRecord
from bot.core.change.change import Argv, Change, HostCheck, Plan
from bot.core.change.legacy_text import read_plan_title
from bot.core.change.sequence import follow_chain, list_repeated_steps, list_steps
from bot.core.change.wording import describe_other_hosts
from bot.core.text import format_count

FULL_PROGRAM = "change.program"
MAX_COMMAND_LENGTH = 160
"""The length of a command that takes four lines on a phone."""
MAX_CHECKS = 4


def build_change_summary(record: ChangeRecord, token: str) -> dict[str, Any]:
    change = record.change
    blocks = list(build_history_blocks(record, readback=False))
    for number, step in enumerate(list_steps(change), 1):
        label = f"Step {number}" if change.later else change.host
        blocks.append(
            rich_text_block(bold_line(f"{label}: {read_plan_title(step.plan)}"), *_describe_step(step, change))
        )
    follow_ups = ", then ".join(step.title or step.action for step in follow_chain(change.then))
    follow_up_lines = [
        *_labeled_lines("Then", describe_other_hosts(change)),
        *_labeled_lines("May follow, with a separate approval", follow_ups),
    ]
    if follow_up_lines:
        blocks.append(rich_text_block(*follow_up_lines))
    blocks.append(actions_block(build_button(FULL_PROGRAM, "Full program", token)))
    blocks.append(context_block(f"Change {change.id} on {change.host}. The full program has every command and check."))
    return modal_view("Details", blocks)


def _describe_step(step: Change, full_change: Change) -> Iterator[Element]:
    plan = step.plan
    if plan.does:
        yield text_line(text_run(end_sentence(plan.does), max_length=TEXT_LIMIT))
    yield from _describe_commands(plan.shown_steps, plan.told)
    yield bullet_list(_list_safeguards(step, full_change))


def _list_safeguards(step: Change, full_change: Change) -> Iterator[Element]:
    plan = step.plan
    verifications = [check for check in (*plan.verify, *plan.lasts) if check not in plan.precondition]
    if plan.lasting:
        yield from _labeled_lines("Then made persistent", plan.summary)
    yield from _labeled_lines("Checked before", _name_checks(plan.precondition))
    yield from _labeled_lines("Checked after", _name_checks(verifications))
    yield from _labeled_lines(f"{plan.risk.capitalize()} risk", plan.impact)
    if not step.later:  # what an earlier step leaves undone is the purpose of the next
        yield from _labeled_lines("Does not fix", plan.not_fixed)
    rollback = "this step runs again" if step in list_repeated_steps(full_change) else _name_rollback(plan)
    yield from _labeled_lines("Rollback", rollback)


def _describe_commands(commands: Sequence[Argv], descriptions: Sequence[str]) -> Iterator[Element]:
    """A readable command stands for itself. A long one is replaced by its description, or else counted."""
    omitted_count = 0
    for argv, description in zip_longest(commands, descriptions):
        if argv and len(command := format_command(argv)) <= MAX_COMMAND_LENGTH:
            yield fixed_width_text([command])
        elif description:
            yield text_line(text_run(description, max_length=TEXT_LIMIT))
        else:
            omitted_count += 1
    if omitted_count:
        yield text_line(text_run(f"{format_count(omitted_count, 'long command')}: see the full program.", italic=True))


def _name_checks(checks: Sequence[HostCheck]) -> str:
    names = list(dict.fromkeys(check.about for check in checks))
    if len(names) > MAX_CHECKS:
        names[MAX_CHECKS:] = [f"and {len(names) - MAX_CHECKS} more"]
    return "; ".join(names)


def _name_rollback(plan: Plan) -> str:
    if not plan.inverse:
        return "none"
    if not plan.undo:
        return "see the full program"
    return plan.undo.title or plan.undo.summary


def _labeled_lines(name: str, text: str) -> Iterator[Element]:
    if text:
        yield bold_line(f"{name}: ", text_run(end_sentence(text), max_length=TEXT_LIMIT))
