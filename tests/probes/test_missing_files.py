"""A missing file is never interpreted as an empty result."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest

from bot.core.visit.output import VisitOutput, parse_readings
from bot.core.visit.probe import Reading, Unknown
from bot.core.visit.program import sample_numbers
from bot.core.visit.recording import load_recording
from bot.probes import catalog
from tests.fakes.missing import list_present_values, without_each_file

ROOT = Path(__file__).parents[2]
RECORDINGS = sorted(
    [*ROOT.glob("playbooks/cases/*/recordings/*.yaml"), *ROOT.glob("netdiag_demo/fleet/recordings/*.yaml")]
)
PROBES = catalog()


def _parse(readings: Mapping[str, tuple[Reading, ...]]) -> Mapping[str, Any]:
    probes = [PROBES[name] for name in readings]
    by_sample = {probe.name: dict(zip(sample_numbers(probe), readings[probe.name], strict=False)) for probe in probes}
    outcomes = parse_readings(VisitOutput(by_sample, ended=True), probes, root=True)
    return {name: outcome if isinstance(outcome, Unknown) else outcome[-1] for name, outcome in outcomes.items()}


@pytest.mark.exhaustive
@pytest.mark.parametrize("file", RECORDINGS, ids=lambda file: f"{file.parents[1].name}-{file.stem}")
def test_a_missing_file_is_not_an_empty_list(file: Path) -> None:
    """The probe then has no facts, reports what it could not read, or shows the gap in another fact."""
    readings_by_probe = {
        name: tuple(found) for name, found in load_recording(file.read_text()).probes.items() if name in PROBES
    }
    facts = _parse(readings_by_probe)
    failures = []
    for name, readings in readings_by_probe.items():
        values_before = set(list_present_values(facts[name]))
        for missing_file, remaining_readings in without_each_file(PROBES[name], readings):
            found = _parse({**readings_by_probe, name: remaining_readings})[name]
            if isinstance(found, Unknown) or getattr(found, "unseen", ()):
                continue
            values_after = set(list_present_values(found))
            if values_before - values_after and not values_after - values_before:
                failures.append(f"{name} without {missing_file}: {', '.join(sorted(values_before - values_after))}")
    assert failures == []
