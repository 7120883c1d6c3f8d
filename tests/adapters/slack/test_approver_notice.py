"""What an approver reads, at each step and for each end."""

from dataclasses import replace

import pytest

from bot.adapters.slack.views.approver_notice import NoticeScene, build_direct_notice
from bot.adapters.slack.views.blocks import Message
from bot.core.change.approval import ChangeState, Effect, Vote
from bot.core.change.notices import Notice, NoticeState, NoticeStep
from bot.core.timestamps import format_timestamp
from tests import phrases
from tests.fakes.approval import BOB, change, proposed
from tests.fakes.clock import START

AT = format_timestamp(START)
BOBS = Vote(person="bob", actor=f"slack:{BOB}", at=AT)
HARM = "shop drops about 500 connections a second"
RECORD = proposed(change(because=HARM, requester="alice"))


def scene(*names: str, **fields: object) -> NoticeScene:
    """A scene in which these people are asked."""
    told = tuple(Notice(step=NoticeStep.ASK, name=name, slack="U0X", at=AT) for name in names)
    return NoticeScene(RECORD.model_copy(update=fields), NoticeState(notices=told), START, asked_by="alice")


def read(message: Message) -> str:
    lines = [line for block in message.blocks if block["type"] == "rich_text" for line in block["elements"]]
    parts = [part for line in lines for part in line["elements"]]
    return "".join(part.get("text") or part["fallback"] for part in parts)


@pytest.mark.parametrize(
    ("step", "around", "said"),
    [
        (NoticeStep.ASK, scene("bob"), f"alice {phrases.APPROVAL_REQUEST}.node-3: "),
        (NoticeStep.ASK, scene("bob", "carol", "erin"), "alice is asking you, carol or erin to approve a fix."),
        (NoticeStep.ASK, scene("bob", "carol", people=2), "alice is asking you and carol to approve a fix."),
        (NoticeStep.ASK, scene("bob", asker="schedule:nightly"), f"The sweep nightly {phrases.APPROVAL_REQUEST}"),
        (NoticeStep.ASK, replace(scene("bob"), asked_by="bob"), "Your fix needs your approval."),
        (
            NoticeStep.MORE,
            scene("carol", people=2, votes=(BOBS,)),
            "bob approved a fix. It needs 1 more approval.",
        ),
        (NoticeStep.NEXT, scene("bob"), "A fix is still pending and nobody has responded. Can you review it?"),
        (NoticeStep.REMIND, scene("bob"), "30 minutes left to approve or deny."),
        (
            NoticeStep.REMIND,
            scene("bob", "carol"),
            "If neither you nor carol approves by 09:30 UTC, the request expires.",
        ),
        (NoticeStep.REMIND, scene("bob"), "If you do not approve by 09:30 UTC, the request expires."),
        (NoticeStep.REMIND, scene("bob", "carol", people=2), "If you and carol do not both approve by 09:30 UTC"),
        (
            NoticeStep.ASK,
            replace(scene("bob"), halted="rollout"),
            f"The fix on node-3 is on hold.{phrases.HALTED}",
        ),
        (NoticeStep.ASK, scene("bob", state=ChangeState.DENIED, denied_by="carol"), "carol denied the fix on node-3."),
        (
            NoticeStep.ASK,
            scene("bob", state=ChangeState.APPROVED, votes=(BOBS,)),
            "You approved the fix on node-3. No action needed.",
        ),
        (
            NoticeStep.ASK,
            replace(scene("bob", state=ChangeState.DONE, effect=Effect.RESOLVED, votes=(BOBS,)), status="fixed"),
            "You approved the fix on node-3. Status: fixed.",
        ),
        (
            NoticeStep.ASK,
            scene("bob", state=ChangeState.EXPIRED),
            "Nobody approved the fix on node-3 in time. Nothing was changed.",
        ),
    ],
)
def test_what_an_approver_reads(step: NoticeStep, around: NoticeScene, said: str) -> None:
    notice = Notice(step=step, name="carol" if step is NoticeStep.MORE else "bob", slack="U0BOB", at=AT)
    assert said in read(build_direct_notice(around, notice))


def test_who_is_called_once_for_many_hosts_reads_how_many_more_wait() -> None:
    notice = Notice(step=NoticeStep.ASK, name="bob", slack="U0BOB", at=AT)
    asked, over = scene("bob"), scene("bob", state=ChangeState.APPROVED, votes=(BOBS,))
    assert "11 similar changes are pending: see the Home tab." in read(
        build_direct_notice(replace(asked, alike=11), notice)
    )
    told = read(build_direct_notice(replace(over, alike=1), notice))
    assert "You approved the fix on node-3." in told
    assert "1 similar change is pending: see the Home tab." in told
    assert "No action needed" not in told


def test_a_phone_shows_what_users_suffer() -> None:
    notice = Notice(step=NoticeStep.ASK, name="bob", slack="U0BOB", at=AT)
    text = build_direct_notice(scene("bob", "carol"), notice).text
    assert text == f"alice requested a fix. node-3: {HARM}."
    assert len(text) <= 100
