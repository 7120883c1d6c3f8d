"""The front end in a local Slack that takes any number of calls."""

from collections.abc import AsyncIterator

import pytest

from netdiag_demo.slack import LocalSlack
from tests.adapters.slack.test_live import MANIFEST, Bot, make_bot
from tests.fakes.clock import FakeClock
from tests.fakes.store import MemoryStore


@pytest.fixture
async def bot() -> AsyncIterator[Bot]:
    clock = FakeClock()
    async with await LocalSlack.start(rates=False, app_manifest=MANIFEST) as slack:
        running = make_bot(slack, MemoryStore(clock), clock)
        await running.start()
        yield running
        await running.end()
        assert slack.failures == ()
        assert slack.invalid_payloads == ()
