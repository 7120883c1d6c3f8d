"""Restarts three replicas in random ways, while a real client keeps calling each of them."""

import asyncio
import random
from dataclasses import dataclass
from datetime import timedelta
from unittest.mock import patch

from bot.core.change.approval import ChangeState, Effect
from bot.engine.change.recheck import recheck_fixes
from netdiag_demo import Fleet
from tests.lab.replicas import (
    REPLICAS,
    approve,
    request_and_approve,
    request_change,
    run_on,
    set_start_mode,
    start_replica,
)
from tests.lab.session import LabSession

WARM_UP = ("warms-up",)
WRONG_ANSWER = ("answers-500",)
SLOW_STARTS = ("listens-late", "accepts-late", *WARM_UP)
FAILED_STARTS = ("never-listens", "never-accepts", "only-loopback", "exits")
CLIENT_HOST = REPLICAS[0]


@dataclass
class RestartScenario:
    fleet: Fleet
    netdiag: LabSession
    generator: random.Random

    async def run(self, round_count):
        """Each round has one step of every kind, so that a short sequence tests them all."""
        for host in REPLICAS:
            await start_replica(self.fleet, host)
        addresses = " ".join(self.fleet.hosts[host].address for host in REPLICAS)
        await run_on(self.fleet, CLIENT_HOST, f"run client $PYTHON -I -S replica.py watch {addresses}")
        kinds = [(step, modes) for step in (self.fix_stall, self.roll_out) for modes in (WRONG_ANSWER, FAILED_STARTS)]
        kinds += [(step, SLOW_STARTS) for step in (self.crash_after_fix, self.roll_out, self.recover_before_approval)]
        kinds.append((self.approve_all_at_once, WRONG_ANSWER))
        for _ in range(round_count):
            self.generator.shuffle(kinds)
            for step, modes in kinds:
                await self.take_step(step, self.generator.choice(REPLICAS), self.generator.choice(modes))

    async def take_step(self, step, host, mode):
        print(f"{step.__name__}: {host} {mode}")
        self.netdiag.app.change_service.ready_timeout = 60 if mode in SLOW_STARTS else 12
        earlier_rounds = await self.read_rounds()
        assert earlier_rounds[-1] == set()
        await step(host, mode)
        rounds = (await self.read_rounds())[len(earlier_rounds) :]
        assert max(map(len, rounds)) <= 1, "more than one replica was down"
        for failed_host in rounds[-1]:
            await start_replica(self.fleet, failed_host)

    async def read_rounds(self):
        """The replicas that failed in each of the client's rounds. The last round began after this call."""
        wait = "n=$(wc -l <client.out); until [ $(wc -l <client.out) -gt $((n + 1)) ]; do sleep 0.1; done"
        lines = (await run_on(self.fleet, CLIENT_HOST, f"{wait}; cat client.out")).split()
        return [{host for host, result in zip(REPLICAS, line, strict=True) if result == "0"} for line in lines]

    async def stall(self, host, mode):
        """Returns the ID of the proposed restart."""
        await set_start_mode(self.fleet, host, mode)
        await run_on(self.fleet, host, "kill -STOP $(cat /run/replica.pid)")
        await self.read_rounds()
        report = await self.netdiag.diagnose(host, "progress")
        (proposal,) = report.proposals
        assert (proposal.action, proposal.refused) == ("service.restart", None)
        return proposal.change

    async def fix_stall(self, host, mode):
        record = await approve(self.netdiag, await self.stall(host, mode))
        is_served = host not in (await self.read_rounds())[-1]
        assert is_served or record.effect is not Effect.RESOLVED, "it is called fixed, but the client is not served"
        if mode in SLOW_STARTS:
            assert record.effect is Effect.RESOLVED
        elif mode in FAILED_STARTS:
            assert record.effect == "down" or "the service is down" in record.reason
        return record

    async def crash_after_fix(self, host, mode):
        record = await self.fix_stall(host, mode)
        await run_on(self.fleet, host, "kill -ALRM $(cat /run/replica.pid)")
        with patch("bot.engine.change.recheck._age", lambda _, due: timedelta(minutes=4 * (due == record))):
            await recheck_fixes(self.netdiag.app.change_service)
        record = await self.netdiag.app.store.get(record.change.id)
        assert (record.effect, "has restarted" in record.effect_note) == (Effect.DOWN, True)
        await start_replica(self.fleet, host)

    async def approve_all_at_once(self, host, mode):
        """The replica that fails is repaired manually, a few seconds after netdiag has reported it."""
        others = [replica for replica in REPLICAS if replica != host]
        await set_start_mode(self.fleet, host, mode)
        change_ids = [await request_change(self.netdiag, host)]
        for replica in others:
            await set_start_mode(self.fleet, replica, *WARM_UP)
            change_ids.append(await request_change(self.netdiag, replica, ready_timeout="60"))
        async with asyncio.TaskGroup() as tasks:
            failing, *working = [tasks.create_task(approve(self.netdiag, change_id)) for change_id in change_ids]
            await failing
            await asyncio.sleep(3)
            await start_replica(self.fleet, host)
        assert [task.result().state for task in working] == [ChangeState.DONE] * 2, "an approved restart did not run"
        assert failing.result().effect is Effect.DOWN

    async def recover_before_approval(self, host, mode):
        change_id = await self.stall(host, mode)
        pid = await run_on(self.fleet, host, "kill -CONT $(cat /run/replica.pid); cat /run/replica.pid")
        record = await approve(self.netdiag, change_id)
        assert await run_on(self.fleet, host, "cat /run/replica.pid") == pid, "a recovered service was restarted"
        assert record.state is ChangeState.STALE

    async def roll_out(self, host, mode):
        for replica in REPLICAS:
            await set_start_mode(self.fleet, replica, mode if replica == host else self.generator.choice(SLOW_STARTS))
        canary = await request_and_approve(self.netdiag, ",".join(REPLICAS))
        failed_hosts = (await self.read_rounds())[-1]
        assert failed_hosts == (set() if mode in SLOW_STARTS else {host}), "the rollout has not waited for a replica"
        assert bool(canary.stopped) == bool(failed_hosts)
