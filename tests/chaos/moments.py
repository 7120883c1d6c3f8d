"""The moments of a change between its approval and its verification. They are detected without sleeping.

A moment is detected by a tap in an engine port. The store reports which event was written, the shell that a program is
about to be sent or has answered. In between, a gate on the host stops the program itself.
"""

from dataclasses import dataclass
from enum import IntEnum


class Stage(IntEnum):
    """How far a change is, in order."""

    APPROVED = 1
    CLAIMED = 2
    CONTACTED = 3
    INTENT = 4
    SENT = 5
    STEP = 6
    APPLIED = 7
    CONFIRMED = 8
    STORED = 9
    CHECKED = 10


STAGE_OF_EVENT = {
    "ChangeApproved": Stage.APPROVED,
    "ChangeClaimed": Stage.CLAIMED,
    "IntentWritten": Stage.INTENT,
    "ChangeSettled": Stage.STORED,
    "EffectObserved": Stage.CHECKED,
}
"""The event in the log that is the moment. It is stored, and the engine has not seen that yet."""

STAGE_AFTER_PROGRAM = {
    Stage.CLAIMED: Stage.CONTACTED,
    Stage.INTENT: Stage.APPLIED,
    Stage.APPLIED: Stage.CONFIRMED,
}
"""The stage when a program was sent, and the stage when it has answered and the engine has not seen that yet."""

GATES = {Stage.SENT: "look", Stage.STEP: "step"}
"""The gate on the host that stops the program: it reads the host before it begins, or is within its step."""


@dataclass(frozen=True, slots=True)
class Moment:
    """One stage of the change, or of the change that reverts it."""

    name: str
    stage: Stage
    of_revert: bool = False


MOMENTS = (
    Moment("voted", Stage.APPROVED),
    Moment("claimed", Stage.CLAIMED),
    Moment("contacted", Stage.CONTACTED),
    Moment("intent", Stage.INTENT),
    Moment("sent", Stage.SENT),
    Moment("step", Stage.STEP),
    Moment("applied", Stage.APPLIED),
    Moment("confirmed", Stage.CONFIRMED),
    Moment("stored", Stage.STORED),
    Moment("checked", Stage.CHECKED),
    Moment("revert-voted", Stage.APPROVED, of_revert=True),
    Moment("revert-applied", Stage.APPLIED, of_revert=True),
    Moment("revert-stored", Stage.STORED, of_revert=True),
)
