"""A job that polls its service container while both are starting is no fault."""

import pytest

from bot.core.visit.probe import Reading
from bot.probes import failing_flows
from bot.probes.netns import NetnsFacts
from tests.support.action_cases import make_namespace

UPTIME = 1000
TEXT = """read 3
in 2
look 1000.00
heard 2 refused 6 172.17.0.3 6379 172.17.0.2 - {attempts}
in 3
look 1000.00
heard 3 attempted 6 172.17.0.2 6379 172.17.0.3 - {attempts}
"""


@pytest.mark.parametrize(
    ("client_age", "server_age", "attempts", "confirmed"),
    [(5, 5, 4, False), (5, 600, 4, True), (600, 5, 4, True), (5, 5, 40, True)],
)
def test_refusals_are_confirmed_unless_both_containers_are_new(client_age, server_age, attempts, confirmed):
    namespaces = {"1": make_namespace("1", 1, "host", host=True)}
    for netns, age in (("2", client_age), ("3", server_age)):
        namespace = make_namespace(netns, int(netns), f"job-{netns}")
        namespaces[netns] = namespace.model_copy(update={"start_time": 100 * (UPTIME - age)})
    reading = Reading(text=TEXT.format(attempts=attempts), uptime=UPTIME)
    facts = failing_flows.parse([reading], {"netns": NetnsFacts(namespaces=namespaces, pinned=[])})
    assert facts.flows[0].confirmed is confirmed
