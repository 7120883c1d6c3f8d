"""A trace reports its hops as it finds them."""

import pytest

from bot.core.path.question import parse_question
from bot.core.people import Actor
from bot.core.report.request import RunProgress
from tests.engine.path.network import ADDRESSES, network

pytestmark = pytest.mark.needs("root")


async def test_hops_are_reported_one_by_one_before_the_attempts() -> None:
    steps: list[RunProgress] = []
    async with network() as net:
        question = parse_question("client", "10.66.3.2:8080")
        await net.service().trace(question, Actor("terminal", "root"), steps.append, may_leave=lambda: True)
    hop_sequences = dict.fromkeys(
        tuple(hop.partition(":")[0] for hop in step.hops or ()) for step in steps if step.done == 0
    )
    assert list(hop_sequences) == [tuple(ADDRESSES)[:count] for count in range(5)]
