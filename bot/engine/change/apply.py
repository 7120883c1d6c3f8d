"""Applies one approved change to its host, at most once.

    claim -> check the host's identity -> judge the approval again and store the intent -> send once
    -> read the answer -> confirm over a new connection -> settle

Nothing is sent before the intent is stored, and nothing is ever sent again. If an answer is lost, the outcome is
UNKNOWN and is settled later by reading the host (`bot.engine.change.reconcile`). Every other result is a stored state.
"""

import asyncio
from dataclasses import dataclass, replace
from datetime import timedelta

from bot.core.change import host_answer as said
from bot.core.change.approval import (
    ChangeOutcome,
    ChangeRecord,
    ChangeState,
    Conditions,
    Decision,
    Declined,
    claim_change,
    explain_rest,
    record_intent,
    release_claim,
    seconds_until_ready,
    settle_change,
)
from bot.core.change.change import Change
from bot.core.change.host_program import (
    MAX_BYTES,
    MAX_SKEW,
    START_WITHIN,
    compose_apply_program,
    compose_confirm_program,
    longest_duration,
)
from bot.core.errors import ConfigError, RequestError
from bot.core.hosts.host import Host, HostFailure
from bot.core.timestamps import parse_timestamp
from bot.engine.change.context import ChangeContext
from bot.engine.ports.hosts import SLOW_LOGIN, ProgramOutput
from bot.engine.ports.store import JournalDown

MAX_CONFIRM_ATTEMPTS = 4
LAST_ATTEMPT = 5.0
"""Seconds for the last attempt to confirm a change over a new connection."""
HELLO_DEADLINE = 20.0


@dataclass(frozen=True, slots=True)
class Postponed:
    """The change was not applied now. It may be tried again while its approval lasts."""

    record: ChangeRecord
    why: str
    again: float = 0.0
    """Seconds until it can be applied, if known."""


async def apply_change(bench: ChangeContext, change: str) -> ChangeRecord | Postponed:
    """Claim an approved change and apply it. Raises RequestError, ConfigError, JournalDown (nothing was sent).

    A JournalDown after sending is not raised: the outcome waits in `unwritten` of the bench.
    """
    record = await bench.journal.get(change)
    if record is None:
        raise RequestError(f'no change "{change}"')
    if record.state is not ChangeState.APPROVED:
        return Postponed(record, f"it is {record.state}")
    if left := seconds_until_ready(record, bench.clock.now()):
        return Postponed(record, explain_rest(record, left), again=left)
    host = bench.host(record.change.host)
    standings, ground = await bench.standings(record), await bench.ground(host)
    claimed = await bench.journal.transact(
        change, lambda at: claim_change(at, standings, _at_this_moment(bench, ground), owner=bench.owner)
    )
    if isinstance(claimed, Declined):
        return Postponed(claimed.record, claimed.reason)
    if claimed.record.state is not ChangeState.CLAIMED:
        return claimed.record
    return await _send_change(bench, claimed.record, host)


async def _send_change(bench: ChangeContext, record: ChangeRecord, host: Host) -> ChangeRecord | Postponed:
    change = record.change
    met = await _check_host_identity(bench, host, change)
    if isinstance(met, str):
        return await _release_change(bench, record, met)
    written = await _write_intent(bench, record, host)
    if isinstance(written, Postponed) or written.state is not ChangeState.INTENT:
        return written
    if ended := met or await _ask_kill_switch(bench):
        return await store_outcome(bench, written, ended)
    nonce, began = bench.clock.token(), parse_timestamp(written.intent_at or "")
    program = compose_apply_program(change, nonce=nonce, now=int(began.timestamp()), layout=bench.layout)
    output = await bench.shell.run(host, program, deadline=longest_duration(change, bench.layout), max_bytes=MAX_BYTES)
    heard = interpret_output(output, nonce, change)
    if isinstance(output, ProgramOutput) and output.timed_out and isinstance(heard, said.NoAnswer):
        heard = said.UnderWay(int(longest_duration(change, bench.layout)))
    if isinstance(heard, said.Applied):
        return await store_outcome(bench, written, await confirm_change(bench, host, change))
    return await store_outcome(bench, written, outcome_of_answer(heard, change))


async def _write_intent(bench: ChangeContext, record: ChangeRecord, host: Host) -> ChangeRecord | Postponed:
    """Judge the approval again and store the intent. Any other state than INTENT means: send nothing.

    The host took its time to answer. People, policy and freeze windows may have changed since the claim.
    """
    try:
        standings, ground = await bench.standings(record), await bench.ground(host)
    except ConfigError as error:
        return await _release_change(bench, record, str(error))

    def decide(at: ChangeRecord) -> Decision:
        now = _at_this_moment(bench, ground)
        deadline = now.now + timedelta(seconds=START_WITHIN + MAX_SKEW)
        return record_intent(at, now, fence=record.fence, deadline=deadline, standings=standings)

    written = await bench.journal.transact(record.change.id, decide)
    if not isinstance(written, Declined):
        return written.record
    if written.record.state is not ChangeState.CLAIMED or written.record.fence != record.fence:
        return Postponed(written.record, written.reason)  # denied meanwhile, or claimed by another process
    return await _release_change(bench, record, written.reason)


async def _ask_kill_switch(bench: ChangeContext) -> ChangeOutcome | None:
    """The outcome if the kill switch was set after the intent: the last moment at which nothing was sent yet."""
    halted = await bench.journal.halted()
    words = f"nothing was sent: stopped by the kill switch: {halted}"
    return ChangeOutcome(ChangeState.FAILED, words) if halted else None


def _at_this_moment(bench: ChangeContext, ground: Conditions) -> Conditions:
    """The conditions with the time of the transaction that asks: it may have waited for others."""
    return replace(ground, now=bench.clock.now())


async def _check_host_identity(bench: ChangeContext, host: Host, change: Change) -> str | ChangeOutcome | None:
    """Contact the host before anything is risked, and check that it is the host that the evidence came from.

    Returns None if it is; the reason if it cannot be used now (tried again later); or the outcome if it never can be.
    """
    nonce = bench.clock.token()
    hello = f"printf 'netdiag-hello %s\\n' {nonce}\n"
    deadline = SLOW_LOGIN + HELLO_DEADLINE
    output = await bench.shell.run(host, hello, deadline=deadline, max_bytes=4096, silence=HELLO_DEADLINE)
    if isinstance(output, HostFailure):
        return f"{host.name} cannot be reached: {output.reason}"
    if output.status != 0 or f"netdiag-hello {nonce}".encode() not in output.stdout:
        return f"{host.name} does not run commands at the moment"
    if output.host_key != change.host_key:
        words = f"its host key is {output.host_key}, the evidence came from {change.host_key}: this is another host"
        return ChangeOutcome(ChangeState.STALE, f"nothing was sent: {words}")
    return None


async def _release_change(bench: ChangeContext, record: ChangeRecord, why: str) -> ChangeRecord | Postponed:
    words = f"{why}; nothing was sent, trying again until {record.change.expires}"
    back = await bench.journal.transact(
        record.change.id, lambda at: release_claim(at, bench.clock.now(), fence=record.fence, why=words)
    )
    return Postponed(back.record, why)


async def confirm_change(bench: ChangeContext, host: Host, change: Change) -> ChangeOutcome:
    """Check over a new connection that the host accepts logins and the change holds. Only this disarms the revert."""
    heard: said.HostAnswer = said.NoAnswer("not asked")
    loop = asyncio.get_running_loop()
    until = loop.time() + change.confirm_within
    for attempt in range(MAX_CONFIRM_ATTEMPTS):
        if attempt:
            await asyncio.sleep(bench.pause)
        nonce = bench.clock.token()
        program = compose_confirm_program(change, nonce=nonce, layout=bench.layout)
        # a slow login gets nearly all of the time, and one that never ends leaves some for another
        allowed = max(LAST_ATTEMPT, until - loop.time() - LAST_ATTEMPT)
        output = await bench.shell.run(host, program, deadline=allowed, max_bytes=MAX_BYTES, fresh=True)
        heard = interpret_output(output, nonce, change)
        if not isinstance(heard, said.NoAnswer | said.RefusedOnHost):
            break
    return outcome_of_answer(heard, change, confirming=True)


def interpret_output(output: ProgramOutput | HostFailure, nonce: str, change: Change) -> said.HostAnswer:
    """Parse the answer of a host. An answer from another host, or no answer, is NoAnswer."""
    if isinstance(output, HostFailure):
        return said.NoAnswer(output.reason)
    if output.host_key != change.host_key:
        return said.NoAnswer(f"another host answered (key {output.host_key})")
    heard = said.parse_answer(output.stdout, output.status, nonce, change.plan)
    if isinstance(heard, said.RefusedOnHost) and not output.root and output.root_reason:
        return said.RefusedOnHost(heard.code, f"{heard.reason} (not root: {output.root_reason})")
    return heard


def outcome_of_answer(heard: said.HostAnswer, change: Change, *, confirming: bool = False) -> ChangeOutcome:  # noqa: PLR0911 - a table
    """What an answer means for the change. An answer that does not prove its outcome is UNKNOWN."""
    takes_back = "; the host reverts it automatically" if change.plan.inverse else ""
    match heard:
        case said.Confirmed(looks, fades):
            words = "applied, read back and confirmed over a new connection"
            if fades:
                words = f"in force, but it will NOT survive a reboot ({fades}); {words}"
            return ChangeOutcome(ChangeState.DONE, words, to_readback(looks), {"lasts": False} if fades else {})
        case said.UnderWay(seconds):
            return ChangeOutcome(ChangeState.UNKNOWN, f"still under way after {seconds} s; the host will be read")
        case said.Stale(looks):
            moved = "; ".join(f"{look.about} is {look.printed!r}" for look in looks if not look.holds)
            return ChangeOutcome(
                ChangeState.STALE, f"the host had changed, nothing was written: {moved}", to_readback(looks)
            )
        case said.RefusedOnHost(code, reason) if not confirming:
            return ChangeOutcome(
                ChangeState.FAILED, f"the host refused, nothing was done: {reason}", data={"code": code}
            )
        case said.FailedOnHost(why, words, restored, looks):
            left = "NOT restored" if change.plan.inverse else "current state"
            end = "the old state was restored" if restored else f"{left}: {format_readings(looks)}"
            detail = f" ({words})" if words else ""
            return ChangeOutcome(
                ChangeState.FAILED, f"{why}{detail}; {end}", to_readback(looks), {"restored": restored}
            )
        case said.AlreadySeen("reverted"):
            return ChangeOutcome(ChangeState.REVERTED, "not confirmed in time, so the host reverted it")
        case said.AlreadySeen(state):
            return ChangeOutcome(ChangeState.UNKNOWN, f"the host's ledger says {state!r}; the host will be read")
        case said.Unverified(looks):
            words = f"applied, but no longer in effect: {format_readings(looks)}"
            state = ChangeState.UNKNOWN if change.plan.inverse else ChangeState.FAILED
            return ChangeOutcome(state, words + takes_back, to_readback(looks))
    reason = getattr(heard, "reason", "unexpected answer")
    words = f"applied, but not confirmed over a new connection ({reason}){takes_back}"
    return ChangeOutcome(
        ChangeState.UNKNOWN, words if confirming else f"the outcome was lost: {reason}; the host will be read"
    )


async def store_outcome(bench: ChangeContext, record: ChangeRecord, result: ChangeOutcome) -> ChangeRecord:
    """Store an outcome. If the journal cannot be written, it waits in memory and the record is still INTENT."""
    fence = record.fence
    try:
        decision = await bench.journal.transact(
            record.change.id, lambda at: settle_change(at, result, bench.clock.now(), fence=fence)
        )
    except JournalDown:
        bench.unwritten[record.change.id] = (record, result)
        return record
    bench.unwritten.pop(record.change.id, None)
    return decision.record


def to_readback(looks: tuple[said.CheckResult, ...]) -> tuple[tuple[str, str], ...]:
    """(about, printed) of each reading, as a record stores it."""
    return tuple((look.about, look.printed) for look in looks)


def format_readings(looks: tuple[said.CheckResult, ...]) -> str:
    """The readings as text, those that do not hold first."""
    ordered = sorted(looks, key=lambda look: look.holds)
    return "; ".join(f"{look.about} is {look.printed!r}" for look in ordered) or "nothing could be read"
