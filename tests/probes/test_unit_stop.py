"""A unit that systemd lists as failed counts as stopped only if somebody stopped it."""

from pathlib import Path

import pytest
import yaml

from bot.core.visit.probe import Reading
from bot.probes import unit_details, unit_states

CASES = yaml.safe_load(Path(__file__).with_name("unit_stops.yaml").read_text())


@pytest.mark.parametrize("name", CASES)
def test_both_probes_distinguish_a_stop_from_a_crash(name):
    readings = [Reading(text="\n".join(["Asked=app", "Id=app.service", *CASES[name]["properties"].split()]), uptime=1)]
    (state,) = unit_states.parse(readings, {}).units
    details = unit_details.parse(readings, {}).units["app"]
    assert state.is_down_on_purpose() == details.is_down_on_purpose() == CASES[name]["was_stopped"]


@pytest.mark.parametrize(
    ("properties", "is_deliberate", "text"),
    [("LoadState=masked", True, "is masked"), ("UnitFileState=disabled", False, "is disabled")],
)
def test_a_crashed_unit_is_meant_to_stay_down_only_if_masked(properties, is_deliberate, text):
    lines = ["Id=app.service", *CASES["crash"]["properties"].split(), properties]
    (unit,) = unit_states.parse([Reading(text="\n".join(lines), uptime=1)], {}).units
    assert (unit.is_down_on_purpose(), unit.describe_stop()) == (is_deliberate, text)
