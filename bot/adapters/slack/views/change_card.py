"""Builds the card of a change, with the buttons that still apply. No I/O.

The text comes from `approval_card` while the change is pending, and from `card_progress` afterwards. Nothing that the
hash covers is ever truncated: a change that Slack cannot show in full cannot be approved there.
"""

import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime

from bot.adapters.slack.views.approval_card import list_vote_reasons, name_asker, write_approval_text
from bot.adapters.slack.views.blocks import (
    QUESTION_MAX,
    Block,
    Element,
    Message,
    actions_block,
    build_button,
    build_question,
    context_block,
    end_sentence,
    header_block,
    notification_text,
    plain_text,
    rich_text_block,
    text_line,
    text_run,
)
from bot.adapters.slack.views.card_context import CardContext
from bot.adapters.slack.views.card_progress import describe_moment, format_voters, name_moment
from bot.adapters.slack.views.change_details import TEXT_LIMIT, build_change_details
from bot.blockkit import TEXT_BUDGET, find_violations, text_length
from bot.core.change.approval import ChangeRecord, ChangeState
from bot.core.change.change import Change
from bot.core.change.sequence import whole_risk
from bot.core.change.wording import describe_impact, describe_steps, describe_undo, name_hosts, spell_reversible
from bot.core.status.change import NOT_STARTED, Phase, find_phase
from bot.core.text import sanitize_text

APPROVE, DENY, REVERT = "change.approve", "change.deny", "change.revert"
APPROVE_WITH_REASON = "change.approve-with-reason"
"""In the overflow menu, so that a plain *Approve* needs no form."""
DETAILS = "change.details"
RUN_AGAIN = "run.again"
"""Runs the command in the button's value, as if it were typed after `/netdiag`."""


@dataclass(frozen=True, slots=True)
class CardButtons:
    """The decisions that are still possible. Other clicks are rejected."""

    approve: bool = False
    deny: bool = False
    revert: bool = False

    def __bool__(self) -> bool:
        return self.approve or self.deny or self.revert


def available_buttons(record: ChangeRecord, now: datetime, halted: str = "") -> CardButtons:
    phase = find_phase(record, now)
    if phase in NOT_STARTED:
        return CardButtons(approve=phase is Phase.PENDING and not halted, deny=True)
    applied = record.state is ChangeState.DONE and phase not in (Phase.UNDER_WAY, Phase.ROLLED_BACK)
    return CardButtons(revert=applied and bool(describe_undo(record.change)))


def build_change_card(record: ChangeRecord, token: str, now: datetime | CardContext) -> Message:
    """Build the card of a change in its current state. `token` is the value of the buttons."""
    around = now if isinstance(now, CardContext) else CardContext(now)
    if name_moment(record, around) != "pending":
        return _build_told_card(record, token, around)
    card = _build_approval_card(record, token, around)
    wrong = _find_display_problem(card, record)
    return _build_refusal_card(record, wrong) if wrong else card


def _build_approval_card(record: ChangeRecord, token: str, around: CardContext) -> Message:
    said = write_approval_text(record, around)
    deny = build_button(DENY, "Deny…", token, f"Deny this fix on {record.change.host}, with a reason")
    decisions = [_approve_button(record, token), deny]
    row = actions_block(*decisions, _details_button(record, token), _build_menu(APPROVE_WITH_REASON, token))
    in_terminal = f"To review and approve this change in a terminal, run: netdiag approve {record.change.id}"
    return Message(said.text, (*said.blocks[:-1], row, said.blocks[-1]), in_terminal)


def _build_told_card(record: ChangeRecord, token: str, around: CardContext) -> Message:
    told = describe_moment(record, around)
    wording = told.wording
    lines = [*told.lines(), *([] if wording.brief else list_vote_reasons(record))]
    host = sanitize_text(record.change.host, 200)
    again = (
        [actions_block(build_button(RUN_AGAIN, "Run again", host, f"Diagnose {host} again"))] if wording.again else []
    )
    small = [] if around.named_above and wording.measured else [_small_print(record, brief=wording.brief)]
    text = notification_text(end_sentence(told.head), told.next_step)
    if wording.brief:
        head = text_line(text_run(end_sentence(told.head), bold=True))
        rest = [part for line in lines for part in (text_run(" "), *line["elements"])]
        return Message(text, (rich_text_block(head, text_line(text_run(wording.next), *rest)), *again, *small))
    offered = available_buttons(record, around.now, around.halted)
    menu = _build_menu(DENY, token) if offered.deny else _undo_button(record.change, token) if offered.revert else None
    row = actions_block(_details_button(record, token), *([menu] if menu else []))
    body = [rich_text_block(*lines)] if lines else []
    return Message(text, (header_block(told.head), *body, row, *again, *small))


def _small_print(record: ChangeRecord, *, brief: bool) -> Block:
    about = [text_run(f"Change: {describe_steps(record.change)}. ", most=300)] if brief else []
    voters = format_voters(record)
    parts = [
        *about,
        text_run("Requested by "),
        *name_asker(record),
        *([text_run(f" · approved by {voters}", most=300)] if voters else []),
    ]
    if all(part["type"] == "text" for part in parts):
        return context_block("".join(part["text"] for part in parts))
    return rich_text_block(text_line(*parts))  # a plain-text context block cannot show mentions


def _build_refusal_card(record: ChangeRecord, wrong: str) -> Message:
    change = record.change
    head = f"{change.host}: this change must be approved in the terminal"
    said = f"This change cannot be approved here: {wrong}."
    hint = f"To review it: netdiag changes show {change.id}  ·  To approve it: netdiag approve {change.id}"
    body = rich_text_block(
        text_line(text_run(describe_steps(change), most=1_000)), text_line(text_run(said, bold=True, most=1_000))
    )
    return Message(notification_text(end_sentence(head)), (header_block(head), body, context_block(hint)))


def _find_display_problem(card: Message, record: ChangeRecord) -> str:
    long = max(map(len, _all_texts(json.loads(record.change.canonical()))))
    if long >= TEXT_LIMIT:
        return f"one of its fields is {long} characters long"
    details = build_change_details(record)
    if wrong := find_violations(card.body()) or find_violations(details):
        return f"it exceeds Slack's limits ({wrong[0].message})"
    if (length := text_length(details)) > TEXT_BUDGET:
        return f"it is {length} characters long, and Slack may truncate it after {TEXT_BUDGET}"
    question = _confirmation_text(record.change)
    if len(question) > QUESTION_MAX:
        return (
            f"its summary is too long for the confirmation dialog ({len(question)} characters, at most {QUESTION_MAX})"
        )
    return ""


def _all_texts(part: object) -> Iterator[str]:
    """Every text of the change, with deceptive characters spelled out as on the card."""
    if isinstance(part, str):
        yield sanitize_text(part, 10 * TEXT_LIMIT)
    elif isinstance(part, Mapping):
        for inner in part.values():
            yield from _all_texts(inner)
    elif isinstance(part, list):
        for inner in part:
            yield from _all_texts(inner)


def _confirmation_text(change: Change) -> str:
    """Repeat the host, change and risk, because a different card may have scrolled under the user's finger."""
    undo = f"It {spell_reversible(change)}."
    begin = f"{name_hosts(change)}: {end_sentence(describe_steps(change))}"
    risk = f"{whole_risk(change).capitalize()} risk: {end_sentence(describe_impact(change))}"
    whole = sanitize_text(f"{begin} {risk} {undo}", TEXT_LIMIT)
    return whole if len(whole) <= QUESTION_MAX else sanitize_text(f"{begin} {undo}", TEXT_LIMIT)


def _approve_button(record: ChangeRecord, token: str) -> Element:
    last = record.people - len(record.votes) <= 1
    question = build_question(
        "Run this now?" if last else "Approve this?", _confirmation_text(record.change), "Approve"
    )
    button = build_button(APPROVE, "Approve", token, f"Approve this fix on {record.change.host}")
    return button | {"style": "primary", "confirm": question}


def _details_button(record: ChangeRecord, token: str) -> Element:
    return build_button(DETAILS, "Details", token, f"Details of this change on {record.change.host}")


_MENU_TEXTS = {APPROVE_WITH_REASON: "Approve with a reason…", DENY: "Deny…"}


def _build_menu(action: str, token: str) -> Element:
    """An overflow menu, placed so that it is never where *Approve* was."""
    option = {"text": plain_text(_MENU_TEXTS[action], 75), "value": token}
    return {"type": "overflow", "action_id": action, "options": [option]}


def _undo_button(change: Change, token: str) -> Element:
    """The button comes after *Details*, so that it is never where *Approve* was."""
    text = sanitize_text(f"{change.host}: {describe_undo(change)}. This needs approval.", QUESTION_MAX)
    return build_button(REVERT, "Roll back…", token) | {
        "confirm": build_question("Request a rollback?", text, "Request")
    }
