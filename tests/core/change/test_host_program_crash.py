"""Kills the host program at every possible point: nothing runs twice, and the host reports the truth afterwards."""

import os
import stat
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path

import pytest

from bot.core.change.approval import ChangeOutcome, ChangeState
from bot.core.change.change import Change
from bot.core.change.host_answer import AlreadySeen, Applied, InquiryAnswer, RefusedOnHost
from bot.engine.change.reconcile import settle_outcome
from tests.fakes.host import SHELLS, FileHost, until

CRASHING = """#!/bin/sh
set -C
n=1
until {{ true >{calls}/$n; }} 2>/dev/null; do n=$((n + 1)); done
[ $n != {at} ] || kill -KILL 0
exec {tool} "$@"
"""
"""A tool that, at its n-th call, kills the whole process group: the program and what it waits for."""

TOOLS = ("dd", "mv", "mkdir", "timeout", "setsid", "sync", "rm", "sleep")
"""What writes, starts something or waits. Killed at a tool that only reads, the host is as at the one before."""


@pytest.fixture
def host(tmp_path: Path) -> Iterator[FileHost]:
    made = FileHost(tmp_path)
    yield made
    made.stop_reverts()


def crash_at(host: FileHost, at: int, change: Change) -> int:
    """Run the program so that its n-th tool call kills it. Returns the number of calls: all of them if `at` is 0.

    If that call belongs to the automatic revert, or to something under `timeout`, only that process is killed.
    """
    tools, calls = host.root / f"tools{at}", host.root / f"calls{at}"
    tools.mkdir()
    calls.mkdir()
    for tool in TOOLS:
        file = tools / tool
        file.write_text(CRASHING.format(calls=calls, at=at, tool=f"/usr/bin/{tool}"))
        file.chmod(file.stat().st_mode | stat.S_IXUSR)
    whole = host.layout
    host.layout = replace(whole, path=f"{tools}:{whole.path}")
    running = host.start(host.program(change), start_new_session=True)
    running.communicate()
    host.layout = whole
    host.rest(change)
    return len([*calls.iterdir()])


def settle(host: FileHost, change: Change) -> ChangeOutcome:
    """The outcome that a bot finds after it lost the answer."""
    host.rest(change)
    told = host.inquire(change)
    assert isinstance(told, InquiryAnswer), told
    found = settle_outcome(told)
    assert isinstance(found, ChangeOutcome), found
    return found


def change_of(host: FileHost, *, reversible: bool) -> Change:
    return host.change(host.plan() if reversible else host.plan(inverse=()))


def one_crash(root: Path, at: int, *, reversible: bool) -> ChangeState | None:
    """Kill the program at its n-th tool call, and compare the state of the host with what it reports.

    Returns None if it ended before that.
    """
    root.mkdir()
    host = FileHost(root)
    change = change_of(host, reversible=reversible)
    if crash_at(host, at, change) < at:
        return None
    steps = (host.root / "value.log").read_text().split() if host.runs else []
    assert steps.count("new") <= 1
    found = settle(host, change)
    wanted = {"old": {ChangeState.FAILED, ChangeState.REVERTED}, "new": {ChangeState.DONE}}[host.now_is]
    assert found.state in wanted, f"killed at call {at}: {found}, the host has {host.now_is!r}"
    again = host.apply(change)
    assert isinstance(again, AlreadySeen), f"killed at call {at}: {again}"
    assert host.now_is == {ChangeState.DONE: "new"}.get(found.state, "old")
    return found.state


@pytest.mark.parametrize("reversible", [True, False], ids=["reversible", "irreversible"])
def test_killed_at_any_point_it_runs_at_most_once_and_the_end_is_told_truly(
    host: FileHost, tmp_path: Path, reversible: bool
) -> None:
    calls = crash_at(host, 0, change_of(host, reversible=reversible))
    with ThreadPoolExecutor(6) as pool:
        seen = {*pool.map(lambda at: one_crash(tmp_path / str(at), at, reversible=reversible), range(1, calls + 1))}
    states = (
        {ChangeState.FAILED, ChangeState.REVERTED, ChangeState.DONE}
        if reversible
        else {ChangeState.FAILED, ChangeState.DONE}
    )
    assert seen - {None} == states


def test_killed_in_a_step_the_host_stays_locked_until_that_step_is_over(host: FileHost) -> None:
    go = host.root / "go"
    wait = ("sh", "-c", f"echo at >{host.root}/at; until [ -e {go} ]; do sleep 0.05; done")
    change = host.change(host.plan(steps=(host.write("new"), wait)))
    with host.start(host.program(change)) as running:
        until((host.root / "at").exists, "the step begins")
        running.kill()
    host.layout = replace(host.layout, wait=1)
    busy = host.inquire(change)
    assert isinstance(busy, RefusedOnHost)
    assert busy.code == "busy"
    go.write_text("")
    until(lambda: host.state(change) == "reverted", "the automatic revert")
    assert host.now_is == "old"
    assert settle(host, change).state is ChangeState.REVERTED


# --- hosts without flock -------------------------------------------------------------------------------------------


@pytest.fixture(params=sorted(SHELLS))
def plain(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[FileHost]:
    made = FileHost(tmp_path, SHELLS[request.param])
    made.tools("flock")
    yield made
    made.stop_reverts()


def test_without_flock_programs_at_once_execute_once(plain: FileHost) -> None:
    change = plain.change(confirm_within=30)
    running = [plain.start(plain.program(change)) for _ in range(4)]
    for one in running:
        one.communicate(timeout=60)
    statuses = sorted(one.returncode for one in running)
    assert statuses == [0, 12, 12, 12]
    assert plain.runs == 1
    assert not Path(plain.layout.lock + ".owner").is_symlink()


def test_without_flock_the_lock_of_a_dead_owner_is_taken(plain: FileHost) -> None:
    Path(plain.layout.lock + ".owner").symlink_to("999999999 1 0f0f")
    assert isinstance(plain.apply(plain.change()), Applied)


def test_without_flock_the_lock_of_a_living_owner_is_respected(plain: FileHost) -> None:
    me = os.getpid()
    start = Path(f"/proc/{me}/stat").read_text().rpartition(") ")[2].split()[19]
    boot = Path("/proc/sys/kernel/random/boot_id").read_text().strip()
    Path(plain.layout.lock + ".owner").symlink_to(f"{me} {start} {boot}")
    plain.layout = replace(plain.layout, wait=1)
    refused = plain.apply(plain.change())
    assert isinstance(refused, RefusedOnHost)
    assert refused.code == "busy"


def test_without_flock_a_stale_breaker_leads_to_a_refusal_and_to_nothing_worse(plain: FileHost) -> None:
    Path(plain.layout.lock + ".owner").symlink_to("999999999 1 0f0f")
    Path(plain.layout.lock + ".breaker").symlink_to("999999999 1 0f0f")
    plain.layout = replace(plain.layout, wait=1)
    refused = plain.apply(plain.change())
    assert isinstance(refused, RefusedOnHost)
    assert plain.runs == 0


def test_without_flock_a_killed_programs_change_takes_itself_back(plain: FileHost) -> None:
    at = plain.root / "at"
    wait = ("sh", "-c", f"echo at >{at}; sleep 1")
    change = plain.change(plain.plan(steps=(plain.write("new"), wait)))
    with plain.start(plain.program(change)) as running:
        until(at.exists, "the step begins")
        running.kill()
    until(lambda: plain.state(change) == "reverted", "the automatic revert")
    assert plain.now_is == "old"
