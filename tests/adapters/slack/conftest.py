"""The front end in a local Slack without rate limits."""

from collections.abc import AsyncIterator

import pytest

from netdiag_demo.slack import LocalSlack
from tests.fakes.clock import FakeClock
from tests.fakes.store import MemoryStore
from tests.support.slack_bot import MANIFEST, Bot, make_bot


@pytest.fixture
async def bot() -> AsyncIterator[Bot]:
    clock = FakeClock()
    async with await LocalSlack.start(rates=False, app_manifest=MANIFEST) as slack:
        running_bot = make_bot(slack, MemoryStore(clock), clock)
        await running_bot.start()
        yield running_bot
        await running_bot.end()
        assert slack.failures == ()
        assert slack.invalid_payloads == ()
