"""Pins what the parsers return, beyond the facts that their cases name.

`facts/PROBE.txt` has every fact of every case. `variations/PROBE.yaml` edits a case or a recording to reach a boundary,
a counter reset, a limit or another order, and lists the facts that depend on it. The expected values come from the
parsers: they detect a change, and do not prove that a value is right. UPDATE_SNAPSHOTS=1 regenerates both.
"""

from collections.abc import Iterator
from itertools import groupby
from pathlib import Path

import pytest
import yaml

from tests import snapshots
from tests.probes.outcomes import DIRECTORY, format_fact, format_value, parse_case

FACTS = sorted((DIRECTORY / "facts").glob("*.txt"))
VARIATIONS = sorted((DIRECTORY / "variations").glob("*.yaml"))


def describe_case(probe: str, name: str) -> Iterator[str]:
    """Yield a heading, and the facts with one object per line."""
    yield f"# {name}\n"
    for parent, facts in groupby(parse_case(probe, name).items(), key=lambda fact: fact[0].rpartition(".")[0]):
        values = " ".join(f"{path.rpartition('.')[2]}={format_value(value)}" for path, value in facts)
        yield f"{parent}: {values}\n" if parent else f"{values}\n"


@pytest.mark.parametrize("path", FACTS, ids=lambda path: path.stem)
def test_all_facts_of_each_case_match_the_snapshot(path: Path) -> None:
    cases = sorted((DIRECTORY / "cases" / path.stem).glob("*.yaml"))
    snapshots.check_file(path, "\n".join("".join(describe_case(path.stem, case.stem)) for case in cases))


@pytest.mark.parametrize("path", VARIATIONS, ids=lambda path: path.stem)
def test_each_variation_yields_its_facts(path: Path) -> None:
    for name, variation in yaml.load(path.read_text(), yaml.CSafeLoader).items():
        facts = parse_case(path.stem, variation["case"], variation.get("edits", ()))
        actual = [format_fact(facts, line.partition(" = ")[0]) for line in variation["facts"]]
        snapshots.check_entry(path, [name, "facts"], variation["facts"], actual)
