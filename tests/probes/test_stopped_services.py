"""Which missing listeners mean that a service is down. tests/machines/test_failed_service.py has real units."""

import pytest

from bot.probes.failing_flows.services import ServiceMemory, judge_service
from bot.probes.unit_states import UnitState, UnitStatesFacts

UNIT = "nginx.service"
MEMORY = ServiceMemory(ports=[22, 80, 443], ports_by_unit={UNIT: [80, 443]}, looked_up=[22, 80, 443])
CASES = {
    "stopped long ago": ({"seconds_ago": 600}, False, True),
    "in a deploy": ({"seconds_ago": 5}, False, False),
    "in a second deploy": ({"seconds_ago": 5}, True, False),
    "crashing again and again": ({"state": "activating", "result": "exit-code", "seconds_ago": 1}, True, True),
    "an init script's daemon, once": ({"state": "active", "seconds_ago": 9000}, False, False),
    "an init script's daemon, twice": ({"state": "active", "seconds_ago": 9000}, True, True),
    "starting": ({"state": "active", "detail": "running", "seconds_ago": 200}, True, False),
    "restarted without its port": ({"state": "active", "detail": "running", "seconds_ago": 700}, False, True),
    "still without its port": ({"state": "active", "detail": "running", "seconds_ago": 9000}, True, True),
    "a job's port was closed": ({"state": "active", "detail": "running", "seconds_ago": 9000}, False, None),
    "a finished job": ({"service_type": "oneshot"}, True, None),
    "disabled": ({"name": "other.service"}, True, None),
}


@pytest.mark.parametrize(("fields", "was_missing", "confirmed"), CASES.values(), ids=CASES)
def test_a_service_is_down_if_it_is_enabled_and_stays_away(fields, was_missing, confirmed):
    unit = UnitState(**{"name": UNIT, "state": "inactive", "detail": "dead", **fields})
    memory = MEMORY.advance([22], {UNIT: False}) if was_missing else MEMORY
    service = judge_service(UNIT, memory, UnitStatesFacts(units=[unit], started_at_boot=[unit.name]), 900)
    assert (service and service.confirmed) is confirmed


def test_a_start_without_the_port_does_not_end_an_outage():
    unit = UnitState(name=UNIT, state="active", detail="running", seconds_ago=5)
    states = UnitStatesFacts(units=[unit], started_at_boot=[UNIT])
    assert judge_service(UNIT, MEMORY.advance([22], {UNIT: True}), states, 60).confirmed


def test_a_service_with_one_of_its_ports_is_not_missing():
    assert (MEMORY.list_missing([443]), MEMORY.list_missing([22])) == ([], [UNIT])


@pytest.mark.parametrize("stopped", [{UNIT: True}, {}])
def test_a_service_is_remembered_only_while_it_is_down(stopped):
    assert MEMORY.advance([22], stopped).advance([22], stopped).list_missing([22]) == list(stopped)


def test_a_new_port_is_looked_up_in_its_second_visit():
    assert not MEMORY.needs_owners([22, 8000], 0)
    assert MEMORY.advance([22, 8000], {}).needs_owners([22, 8000], 0)
