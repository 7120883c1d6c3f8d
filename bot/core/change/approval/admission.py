"""Decides what becomes of a new proposal while others are open on its host: a fix has one open proposal.

People vote on a card. If the same is proposed again, the card stays, with its votes. If the host has changed meanwhile,
what they voted on can no longer run, and the new proposal replaces it. What is approved is never replaced.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from bot.core.change.approval.record import ChangeRecord, Decision, Transitioned
from bot.core.change.approval.transition_request import TransitionRequest, explain_expiry
from bot.core.change.approval.transition_table import ChangeRequest, ChangeState
from bot.core.change.change import Change, Plan
from bot.core.change.sequence import list_steps
from bot.core.timestamps import parse_timestamp

OPEN_STATES = (ChangeState.PENDING, ChangeState.APPROVED, ChangeState.CLAIMED, ChangeState.INTENT)
"""The states in which a change waits or is applied. After an unknown outcome, the same fix may be proposed anew."""

MAX_LATER_RUNS = 20

_WORK = ("steps", "precondition", "inverse", "verify", "lasting", "lasts", "risk", "takes", "rests", "step_limit")
"""What a plan does, reads and risks. Its words may change with what else the host does."""

Fix = tuple[str, Mapping[str, Any]]
"""An action and its parameters, as JSON has them."""


@dataclass(frozen=True, slots=True)
class Admission:
    """`record` is what people decide on: the new proposal, or the open one. `moves` are to be stored in this order."""

    record: ChangeRecord
    moves: tuple[Transitioned, ...] = ()


def admit_proposal(
    made: Transitioned, known: Sequence[ChangeRecord], now: datetime, *, offered: Collection[Fix] = ()
) -> Admission:
    """Admit a new proposal, or keep the open one for the same fix.

    `known` are the open changes of its host, and `offered` is all that its finding offers now.
    """
    new = made.record
    rivals = [
        old for old in known if not explain_expiry(old.change, now) and _competes(old.change, new.change, offered)
    ]
    why = {old.change.id: _explain_replacement(old, new, now) for old in rivals}
    kept = [old for old in rivals if not why[old.change.id]]
    survivor = max(kept, key=lambda old: (OPEN_STATES.index(old.state), len(old.votes)), default=new)
    moves = [
        replace_change(old, survivor, why[old.change.id] or "it was proposed twice", now)
        for old in rivals
        if old.state is ChangeState.PENDING and old is not survivor
    ]
    last = made if survivor is new else ask_again(survivor, new.asker, new.run, now)
    return Admission(last.record, tuple(move for move in (*moves, last) if isinstance(move, Transitioned)))


def does_same_work(one: Plan, other: Plan) -> bool:
    """Whether two plans run, read and risk the same. Then the host is as it was when the first one was made."""
    return all(getattr(one, part) == getattr(other, part) for part in _WORK)


def replace_change(record: ChangeRecord, by: ChangeRecord, why: str, now: datetime) -> Decision:
    """Replace a change that nobody has finished deciding on by another proposal for the same fix. Nothing was sent."""
    turn = TransitionRequest(record, ChangeRequest.REPLACE, by.asker, now)
    if late := turn.late:
        return turn.refuse(late)
    new = by.change.id
    return turn.move(ChangeState.REPLACED, {"by": new}, reason=f"replaced by change {new}: {why}", replaced_by=new)


def ask_again(record: ChangeRecord, asker: str, run: str, now: datetime) -> Decision:
    """Note that another run would have proposed the same. Who asks again does not become the requester."""
    turn = TransitionRequest(record, ChangeRequest.ASK, asker, now)
    if late := turn.late or ("it is known" if run in {"", record.run, *record.later_runs} else ""):
        return turn.refuse(late)
    runs = (*record.later_runs, run)[-MAX_LATER_RUNS:]
    return turn.move(record.state, {"run": run}, reason=record.reason, later_runs=runs)


def _competes(old: Change, new: Change, offered: Collection[Fix]) -> bool:
    """Whether both are the same fix, or the old one is for the same fault, which no longer offers it like that.

    A revert competes only with another revert of the same change.
    """
    if old.reverts or new.reverts:
        return old.reverts == new.reverts
    fix = old.action, old.with_
    if fix == (new.action, new.with_):
        return True
    return bool(offered) and (old.fingerprint, old.action) == (new.fingerprint, new.action) and fix not in offered


def _explain_replacement(old: ChangeRecord, new: ChangeRecord, now: datetime) -> str:
    """Why an open change is not kept, or "". One that somebody has approved is kept as long as it can run."""
    if (old.change.host_key, old.change.with_) != (new.change.host_key, new.change.with_) or not all(
        does_same_work(one.plan, other.plan)
        for one, other in zip(list_steps(old.change), list_steps(new.change), strict=False)
    ):
        return "the host has changed since"
    if old.state is not ChangeState.PENDING or old.votes or old.change.follows:  # others wait for what follows them
        return ""
    created, expires = parse_timestamp(old.change.created), parse_timestamp(old.change.expires)
    hosts, others = ([one.host for one in record.change.others] for record in (old, new))
    reasons = (
        (old.approval != new.approval, "the access policy has changed since"),
        (hosts != others, "it was asked for on other hosts"),
        (
            len(old.change.later) != len(new.change.later) and not old.change.reason,
            "other steps are approved with it now",
        ),
        (new.change.reason not in {"", old.change.reason}, "it was asked for with another reason"),
        # what a person asked for is not replaced by an offer
        (old.change.fingerprint != new.change.fingerprint and not old.change.reason, "it was for another fault"),
        (expires - now < (expires - created) / 4, "its time was nearly over"),
    )
    return next((why for holds, why in reasons if holds), "")
