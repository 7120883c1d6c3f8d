"""Describes the next step for a finding, based on the state of its fix. No I/O."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from functools import cached_property

from bot.adapters.slack.views.blocks import end_sentence
from bot.core.change.approval import ChangeRecord
from bot.core.change.policy import describe_quorum
from bot.core.change.wording import describe_keeping, describe_result, describe_steps, label_steps
from bot.core.faults.events import list_occurrences
from bot.core.faults.fault import Fault
from bot.core.report.verdict import OfferedFix, Place, VerdictCause
from bot.core.status.finding import GONE, FindingState, FindingStatus, finding_status
from bot.core.status.fix import FixProgress, FixStage, follow_fix, follow_fixes
from bot.core.text import sanitize_text
from bot.core.timestamps import EPOCH


@dataclass(frozen=True, slots=True)
class Deciders:
    """The approvers of a pending change, and the user who clicked *I'm on it*."""

    names: Sequence[str] = ()
    taken_by: str = ""
    token: str = ""
    """The value of the *I'm on it* button. Empty if there is no card yet, or no approver was notified."""
    card: str = ""
    """The URL of the card, if it is in another thread."""


@dataclass(frozen=True)
class Since:
    """The events since the hosts were checked."""

    now: datetime = EPOCH
    records: Mapping[str, ChangeRecord] = field(default_factory=dict)
    absent: frozenset[Place] = frozenset()
    """The places where a later diagnosis no longer found the cause."""
    asked: Mapping[str, Deciders] = field(default_factory=dict)
    halted: str = ""
    ended: str = ""
    """A heading that replaces the impact although no diagnosis has cleared it, such as for a resolved alert."""
    faults: Mapping[Place, Fault] = field(default_factory=dict)
    found: Mapping[str, datetime] = field(default_factory=dict)
    """By host, the start of the diagnosis that the message reports."""
    absent_at: Mapping[str, datetime] = field(default_factory=dict)
    """By fingerprint, the start of the diagnosis that cleared it."""

    @cached_property
    def _fixes(self) -> Mapping[Place, Sequence[FixProgress]]:
        return follow_fixes(self.records, self.now)

    def status(self, place: Place) -> FindingStatus:
        found = self.found.get(place[0], EPOCH)
        absent = self.absent_at.get(place[1], found) if place in self.absent else None
        return finding_status(self.faults.get(place), self._fixes.get(place, ()), found=found, absent=absent)

    def status_of(self, cause: VerdictCause, place: Place) -> FindingStatus:
        """Only a fix ends a cause that was not in progress, because a reading without it is no change."""
        status = self.status(place)
        if cause.in_progress or status.state is FindingState.FIXED:
            return status
        unread = finding_status(None, self._fixes.get(place, ()), found=self.found.get(place[0], EPOCH))
        return status if unread.state is FindingState.FIXED else unread  # it has recurred since the fix

    def count_later_events(self, place: Place) -> int:
        found = self.found.get(place[0])
        later = [one for one in list_occurrences(self.faults.get(place)) if found and one.start >= found]
        return len(later)


@dataclass(frozen=True, slots=True)
class NextStep:
    """The next step for a cause, as one line that starts with `lead`."""

    lead: str = ""
    said: str = ""
    brief: str = ""
    """The same in a few words, for notifications and lists."""
    by_hand: bool = False
    cured: bool = False
    heading: str = ""
    """Replaces the impact in the heading if the current impact is unknown."""
    card: str = ""
    keep: str = ""
    fixed_by: str = ""


@dataclass(frozen=True, slots=True)
class _Words:
    """A line with `{fix}`, `{reason}`, `{host}` and `{voters}` to fill in."""

    lead: str
    said: str
    brief: str
    by_hand: bool = False
    heading: str = ""


_WORDS: Mapping[FixStage, _Words] = {
    FixStage.LOST: _Words(
        "Outcome unknown. ", "netdiag keeps checking {host} to see if it ran: {fix}.", "The fix's outcome is unknown."
    ),
    FixStage.FAILED: _Words("Not fixed. ", "{fix}: {reason}.", "The fix failed.", by_hand=True),
    FixStage.UNDONE: _Words("The fix was rolled back. ", "{reason}.", "The fix was rolled back.", by_hand=True),
    FixStage.USELESS: _Words(
        "The fix did not help. ", "It is still applied: {fix}.", "The fix did not help.", by_hand=True
    ),
    FixStage.UNPROVEN: _Words(
        "The fix is applied. ", "Its effect is unknown: diagnose again.", "The fix's effect is unknown."
    ),
    FixStage.RUNS: _Words("Approved by {voters}. ", "Applying: {fix}.", "The fix is being applied."),
    FixStage.WATCHED: _Words("The fix is applied. ", "Verifying…", "The fix is applied."),
    FixStage.STALE: _Words(
        "Nothing was changed. ",
        "{host} has changed since the fix was planned: diagnose again.",
        "Nothing was changed. Diagnose again.",
    ),
    FixStage.DENIED: _Words("Not fixed. ", "The fix was {reason}.", "The fix was denied.", by_hand=True),
    FixStage.EXPIRED: _Words(
        "Nothing was changed. ",
        "Diagnose again for the current state and a new fix.",
        "Diagnose again.",
        by_hand=True,
        heading="nobody approved the fix in time",
    ),
}
_EXPECTED = NextStep("Marked as expected. ", "It is no longer posted.", "Marked as expected.")
_MOST_URGENT = (FixStage.WAITS, *_WORDS)


def _is_expected(status: FindingStatus) -> bool:
    """An expected finding is no longer tracked, so a reading without it does not show that it has ended."""
    return status.fault is not None and status.fault.expected and status.state is not FindingState.FIXED


def find_next_step(cause: VerdictCause, since: Since) -> NextStep:
    found = [since.status_of(cause, place) for place in cause.places]
    states = {one.state for one in found}
    expected = sum(map(_is_expected, found))
    cured = sum(one.state in GONE and not _is_expected(one) for one in found)
    # one fix may address two causes, but it is stored only under the first
    shared = [follow_fix(fix.change, since.records, since.now) for fix in cause.fixes]
    steps = [step for one in found for step in one.fixes]
    steps += [step for step in shared if step and _place_of(step.record) not in cause.places]
    if cured + expected == len(found):
        return _EXPECTED if expected else _describe_cure(steps)
    active = [step for step in steps if step.stage is not FixStage.CURED]
    waiting = [step for step in active if step.stage is FixStage.WAITS]
    if since.halted and waiting:
        why = f"All changes are stopped: {sanitize_text(since.halted, 200)}."
        return NextStep("The fix is on hold. ", why, "The fix is on hold.")
    if len(waiting) > 1 or (not steps and len(cause.fixes) > 1):
        count = len(waiting) or len(cause.fixes)
        elsewhere = next((fix.card for fix in cause.fixes if fix.card), "")
        where = "some of them in another thread." if elsewhere else "(see thread)."
        brief = f"{count} fixes need approval."
        return NextStep(f"{count} fixes ", f"need approval{',' * bool(elsewhere)} {where}", brief, card=elsewhere)
    if active:
        step = min(active, key=lambda one: _MOST_URGENT.index(one.stage))
        undo = since.records.get(step.record.reverted_by or "")
        waits, unread = step.stage is FixStage.WAITS, FindingState.ROLLED_BACK in states
        return _ask_for_approval(cause, step, since.asked) if waits else _describe_stage(step, undo, unread=unread)
    if (again := FindingState.RECURRED in states) or steps:
        some = "The problem has recurred." if again else f"Fixed in {cured} of {len(cause.places)} places."
        return NextStep(f"{some} ", "Diagnose again for the current state.", some)
    return _offer_fix(cause.fixes[0]) if cause.fixes else _leave_to_people(cause)


def find_cured_places(cause: VerdictCause, since: Since) -> frozenset[Place]:
    return frozenset(place for place in cause.places if since.status_of(cause, place).state in GONE)


def _place_of(record: ChangeRecord) -> Place:
    return record.change.host, record.change.fingerprint


def _describe_cure(found: Sequence[FixProgress]) -> NextStep:
    cure = next((step for step in found if step.stage is FixStage.CURED), None)
    if cure is None:
        return NextStep(brief="No action is needed.", cured=True)
    steps = (*cure.before, cure.record)
    people = dict.fromkeys(vote.person for record in steps for vote in record.votes)
    approved = f" Approved by {' and '.join(people)}." if people else ""
    done = ", ".join(describe_result(step.change) for step in steps)
    kept = [describe_keeping(record.change) for record in steps]
    keep = " ".join(dict.fromkeys(end_sentence(said) for said in kept if said))
    said, brief = f"{done}.{approved}", "The fix is not persistent." if keep else ""
    return NextStep("Fixed. ", said, brief, cured=True, keep=keep, fixed_by=cure.record.change.id)


def _offer_fix(fix: OfferedFix, taken: str = "") -> NextStep:
    if len(fix.steps) > 1:
        steps = ", then ".join(fix.steps)
        said = f"{steps}. Step 1 {_waits_for(fix, taken)}"
        return NextStep(f"Fix in {len(fix.steps)} steps: ", said, "A fix needs approval.", card=fix.card)
    said = f"{fix.title}. It {_waits_for(fix, taken)}"
    return NextStep("Fix: ", said, "A fix needs approval.", card=fix.card)


def _ask_for_approval(cause: VerdictCause, step: FixProgress, asked: Mapping[str, Deciders]) -> NextStep:
    record = step.record
    missing, deciders = record.people - len(record.votes), asked.get(record.change.id, Deciders())
    who = name_deciders(deciders.names, missing) or describe_quorum(record.people, record.groups)
    taken = deciders.taken_by
    first = (step.before or (record,))[0].change.id
    card = next((fix.card for fix in cause.fixes if fix.change == first and fix.card), deciders.card)
    fix = OfferedFix(change=record.change.id, title=describe_steps(record.change), approval=who, card=card)
    if record.votes:
        said = f"{record.voters} approved: {fix.title}. It {_waits_for(fix, taken)}"
        brief = f"{len(record.votes)} of {record.people} approved."
        return NextStep(f"{brief} ", said, brief, card=card)
    if step.before:
        done, expected = len(step.before), record.change.steps
        lead = f"Step {done} of {expected} is done. " if expected else "The fix is applied, but the problem persists. "
        said = f"Next: {fix.title}. It {_waits_for(fix, taken)}"
        return NextStep(lead, said, f"Step {done + 1} needs approval.", card=card)
    known = next((known for known in cause.fixes if known.change == fix.change), fix)
    return _offer_fix(known.model_copy(update={"approval": who}), taken)


def _describe_stage(step: FixProgress, undo: ChangeRecord | None, *, unread: bool) -> NextStep:
    """Describe the state of a fix. `undo` is its rollback. `unread`: the host has not been checked since then."""
    record, words = step.record, _WORDS[step.stage]
    reason = record.reason.rstrip(".") or "see the audit log for the reason"
    if record.reverted_by:
        by = f" by {undo.change.requester}, approved by {undo.voters or 'the policy'}" if undo else ""
        if unread:
            said = "Diagnose again to see whether the problem is back."
            return NextStep(f"Rolled back{by}. ", said, "Diagnose again.", heading="the fix was rolled back")
        return NextStep(f"The fix was rolled back{by}. ", "", "The fix was rolled back.", by_hand=True)
    said = words.said.format(
        fix=label_steps(record.change), reason=reason, host=record.change.host, voters=record.voters or "the policy"
    )
    lead = words.lead.format(voters=record.voters or "the policy")
    return NextStep(lead, said[:1].upper() + said[1:], words.brief, by_hand=words.by_hand, heading=words.heading)


def _leave_to_people(cause: VerdictCause) -> NextStep:
    why = f"No automatic fix: {cause.refused.rstrip('.')}." if cause.refused else ""
    return NextStep("", why, "It needs a manual fix." if cause.by_hand else "", by_hand=True)


def name_deciders(names: Sequence[str], needed: int) -> str:
    if needed <= 1:
        return " or ".join(names)
    return " and ".join(names) if len(names) <= needed else f"{needed} of {', '.join(names)}"


def _waits_for(fix: OfferedFix, taken: str) -> str:
    who = f", and {taken} is on it" if taken else f" from {fix.approval}" if fix.approval else ""
    return f"needs approval{who}{'' if fix.card else ' (see thread)'}."
