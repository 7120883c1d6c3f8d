"""Builds the approval requests that are sent as DMs, or as mentions in the card's thread. No I/O."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.adapters.slack.receipts import CardReceipt
from bot.adapters.slack.views.blocks import (
    MACHINE_ACTORS,
    Element,
    Message,
    actions_block,
    build_button,
    name_machine,
    notification_text,
    rich_text_block,
    shorten_heading,
    text_line,
    text_run,
    time_of_day,
)
from bot.core.change.approval import ChangeRecord, ChangeState
from bot.core.change.notices import Notice, NoticeState, NoticeStep, is_taken, is_waiting, list_asked
from bot.core.change.sequence import whole_risk
from bot.core.change.wording import format_step, label_steps, name_hosts, spell_reversible
from bot.core.durations import MINUTE
from bot.core.text import format_count
from bot.core.timestamps import parse_timestamp

TAKE, REMIND, OPEN = "change.take", "change.remind", "change.open"
NOTICE_ACTIONS = frozenset({TAKE, REMIND})
NO_CARD = Message("", ())


@dataclass(frozen=True, slots=True)
class NoticeScene:
    """The input of an approval request. `link` is the URL of the card, and `token` the value of its buttons."""

    record: ChangeRecord
    state: NoticeState
    now: datetime
    link: str = ""
    token: str = ""
    halted: str = ""
    asked_by: str = ""
    """The requester's name, or "" if the policy does not list them."""
    taken_by: str = ""
    alike: int = 0
    """The number of other hosts that need the same fix. Approvers are not notified for each of them."""
    status: str = ""
    card: Message = NO_CARD
    """The change's card, which a DM shows instead of a summary."""


def link_to_card(workspace: str, card: CardReceipt) -> str:
    """The permalink of a card. `workspace` is the URL from `auth.test`."""
    return build_permalink(workspace, card.channel, card.ts, card.thread) if workspace and card.ts else ""


def build_permalink(workspace: str, channel: str, ts: str, thread: str = "") -> str:
    """The same URL as `chat.getPermalink` returns, without a call to Slack."""
    reply = f"?thread_ts={thread}&cid={channel}" if thread and thread != ts else ""
    return f"{workspace.rstrip('/')}/archives/{channel}/p{ts.replace('.', '')}{reply}"


def build_direct_notice(scene: NoticeScene, notice: Notice) -> Message:
    """The DM to one approver: why they are notified, the card, and a link to its thread."""
    buttons = [_link_button(scene)] if scene.link else []
    if summary := _build_rest(scene, notice.name):
        lines = []
        content = scene.card.blocks or summary.blocks
    else:
        head = _HEADS[notice.step](scene, notice)
        summary = _build_message(head, _name_harm(scene.record), brief=_shorten_head(scene, notice))
        lines = [text_line(text_run(head), *_describe_deadline(scene, notice))]
        content = scene.card.blocks or (rich_text_block(text_line(_name_harm(scene.record))),)
        buttons.append(take_button(scene.record.change.host, scene.token))
    if alike := _describe_alike(scene):
        lines.append(text_line(alike))
    above = [rich_text_block(*lines)] if lines else []
    below = [actions_block(*buttons)] if buttons else []
    return Message(summary.text, (*above, *content, *below), scene.card.without_buttons)


def build_thread_notice(scene: NoticeScene, notices: Sequence[Notice]) -> Message:
    called = [part for one in notices for part in (mention_element(one.name, one.slack), text_run(" "))]
    body = [
        *_describe_risk(scene.record),
        text_run("Expires at "),
        deadline_element(scene.record),
        text_run(". "),
        *called,
    ]
    head = f"{_name_kind(scene.record).capitalize()} needs your approval."
    return _build_rest(scene, "") or _build_message(
        head, _name_harm(scene.record), body, [take_button(scene.record.change.host, scene.token)]
    )


def _build_rest(notice: NoticeScene, reader: str) -> Message | None:
    """The notice when the reader has nothing to do. None while a decision is needed."""
    record, host = notice.record, notice.record.change.host
    if not is_waiting(record, notice.now):
        more = _describe_alike(notice)
        end = describe_end(record, reader, more_waiting=bool(more), status=notice.status)
        return _build_message(end, more or f"{label_steps(record.change)}.")
    if notice.halted:
        return _build_message(
            shorten_heading(f"{_name_kind(record, 'the').capitalize()} on {host} is on hold.", host),
            f"All changes are stopped: {notice.halted}.",
        )
    if is_taken(record, notice.state):
        who = "You are" if notice.taken_by == reader else f"{notice.taken_by or 'Someone'} is"
        return _build_message(f"{who} on it.", _name_harm(record))
    return None


def describe_end(record: ChangeRecord, reader: str = "", *, more_waiting: bool = False, status: str = "") -> str:
    """The outcome of a change, addressed to `reader`. `more_waiting`: similar changes are still pending."""
    idle = "" if more_waiting else "No action needed."
    host = shorten_heading(record.change.host, record.change.host)
    fix = f"{format_step(record.change) or _name_kind(record, 'the')} on {host}"
    if record.state is ChangeState.DENIED:
        return f"{'You' if record.denied_by == reader else record.denied_by} denied {fix}. {idle}".rstrip()
    if record.state is ChangeState.REPLACED:
        older = _name_kind(record, "the") if record.change.reverts else "the one"
        return f"A newer fix replaced {format_step(record.change) or older} on {host}."
    voters = ["You" if vote.person == reader else vote.person for vote in record.votes]
    if len(voters) >= record.people:
        names = join_names(sorted(voters, key="You".__ne__), "and")
        return f"{names} approved {fix}. {f'Status: {status}.' if status else idle}".rstrip()
    return f"{'Not enough people' if voters else 'Nobody'} approved {fix} in time. Nothing was changed."


def join_names(names: Sequence[str], word: str = "or") -> str:
    return f" {word} ".join(filter(None, (", ".join(names[:-1]), *names[-1:])))


def describe_requester(record: ChangeRecord, name: str = "") -> str:
    """The requester as the subject of a sentence: "alice", "The sweep nightly", "alice's assistant x"."""
    kind, _, ident = record.asker.partition(":")
    if kind in MACHINE_ACTORS:
        owner = f"{record.change.requester}'s" if kind == "assistant" else "The"
        return f"{owner} {name_machine(record.asker)}"
    return name or (ident if kind == "terminal" else "Someone")


def describe_harm(record: ChangeRecord) -> str:
    """The impact as a sentence. Rollbacks and older changes have none, so their title is used."""
    return f"{(record.change.because or label_steps(record.change)).rstrip('.')}."


def _name_kind(record: ChangeRecord, article: str = "") -> str:
    return f"{article or 'a'} {'rollback' if record.change.reverts else 'fix'}"


def _name_harm(record: ChangeRecord) -> str:
    return shorten_heading(f"{name_hosts(record.change)}: {describe_harm(record)}", record.change.host)


def deadline_element(record: ChangeRecord) -> Element:
    return time_of_day(parse_timestamp(record.change.expires))


def _name_asked(view: NoticeScene, notice: Notice) -> list[str]:
    return ["you", *(one.name for one in list_asked(view.record, view.state) if one.name != notice.name)]


def _needs_all(view: NoticeScene, notice: Notice) -> bool:
    return view.record.people - len(view.record.votes) >= len(_name_asked(view, notice))


def _ask_to_approve(view: NoticeScene, notice: Notice) -> str:
    record = view.record
    if notice.name == view.asked_by:
        return f"{_name_kind(record, 'your').capitalize()} needs your approval."
    asked = join_names(_name_asked(view, notice), "and" if _needs_all(view, notice) else "or")
    what = format_step(record.change) or _name_kind(record)
    return f"{describe_requester(record, view.asked_by)} is asking {asked} to approve {what}."


def _shorten_head(view: NoticeScene, notice: Notice) -> str:
    """A shorter heading that leaves room for the impact in a phone notification. "" if it is short already."""
    record = view.record
    if notice.step is NoticeStep.ASK and notice.name != view.asked_by:
        if record.asker.partition(":")[0] in MACHINE_ACTORS:
            return f"{_name_kind(record).capitalize()} needs your approval."
        return f"{describe_requester(record, view.asked_by)} requested {_name_kind(record)}."
    if notice.step is NoticeStep.MORE:
        voters = join_names([vote.person for vote in record.votes], "and")
        return f"{voters} approved, {record.people - len(record.votes)} more needed."
    return ""


def _ask_next_person(notice: NoticeScene, _notice: Notice) -> str:
    return f"{_name_kind(notice.record).capitalize()} is still pending and nobody has responded. Can you review it?"


def _ask_for_more(notice: NoticeScene, _notice: Notice) -> str:
    record = notice.record
    voters = join_names([vote.person for vote in record.votes], "and")
    missing = format_count(record.people - len(record.votes), "more approval")
    return f"{voters} approved {_name_kind(record)}. It needs {missing}."


def _remind_of_deadline(view: NoticeScene, notice: Notice) -> str:
    left = parse_timestamp(view.record.change.expires) - parse_timestamp(notice.at)
    minutes = format_count(max(1, round(left.total_seconds() / MINUTE)), "minute")
    return f"{minutes} left to approve or deny."


_HEADS: Mapping[NoticeStep, Callable[[NoticeScene, Notice], str]] = {
    NoticeStep.ASK: _ask_to_approve,
    NoticeStep.NEXT: _ask_next_person,
    NoticeStep.MORE: _ask_for_more,
    NoticeStep.REMIND: _remind_of_deadline,
}


def _describe_risk(record: ChangeRecord) -> list[Element]:
    risk = whole_risk(record.change).capitalize()
    fix = f" Fix: {label_steps(record.change)}." if record.change.because else ""
    return [text_run(f"{fix} {risk} risk, {spell_reversible(record.change)}. ")]


def _describe_alike(notice: NoticeScene) -> str:
    count = format_count(notice.alike, "similar change")
    return f"{count} {'is' if notice.alike == 1 else 'are'} pending: see the Home tab." if notice.alike else ""


def _describe_deadline(view: NoticeScene, notice: Notice) -> list[Element]:
    """Only a reminder repeats the deadline, which is also on the card."""
    if notice.step is not NoticeStep.REMIND:
        return []
    others = _name_asked(view, notice)
    nobody = f"neither {' nor '.join(others)} approves"
    if _needs_all(view, notice):
        nobody = f"{join_names(others, 'and')} do not {'both ' if len(others) == 2 else ''}approve"  # noqa: PLR2004 - "both" means two
    return [text_run(f" If {nobody} by "), deadline_element(view.record), text_run(", the request expires.")]


def mention_element(name: str, slack: str) -> Element:
    if not slack:
        return text_run(name, most=120)
    if slack.startswith("S"):
        return {"type": "usergroup", "usergroup_id": slack}
    return {"type": "user", "user_id": slack}


def join_mentions(mentions: Sequence[Element], word: str = "or") -> Iterator[Element]:
    for number, mention in enumerate(mentions):
        if number:
            yield text_run(f" {word} " if number == len(mentions) - 1 else ", ")
        yield mention


def take_button(what: str, token: str) -> Element:
    """*I'm on it*. `token` is the token of one change, or several separated by spaces."""
    return build_button(TAKE, "I'm on it", token, f"I'm on it: {what}")


def _link_button(notice: NoticeScene) -> Element:
    host = notice.record.change.host
    return build_button(OPEN, "View thread", meaning=f"View the thread of the change on {host}") | {"url": notice.link}


def _build_message(
    head: str, harm: str = "", body: Sequence[Element] = (), buttons: Sequence[Element] = (), brief: str = ""
) -> Message:
    lines = [text_line(text_run(head, bold=bool(harm)))] + ([text_line(text_run(harm), *body)] if harm else [])
    actions = [actions_block(*buttons)] if buttons else []
    return Message(notification_text(f"{brief or head} {harm}".strip()), (rich_text_block(*lines), *actions))
