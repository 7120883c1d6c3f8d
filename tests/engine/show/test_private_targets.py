"""The name in a private read selects the right container, and no user can take it over."""

from datetime import UTC, datetime

import pytest

from bot.core.visit.snapshot import Snapshot
from bot.engine.show.private_targets import find_targets
from bot.probes.container_engine.facts import Container, ContainerEngineFacts
from bot.probes.unit_states import UnitState, UnitStatesFacts
from tests.support.action_cases import make_blank_facts

CONTAINERS = [
    make_blank_facts(Container, engine="docker", id="a" * 64, label="shop-web-1", service="web", state="running"),
    make_blank_facts(Container, engine="podman", id="b" * 64, label="web@eve", service="web", user="eve"),
    make_blank_facts(Container, engine="docker", id="c" * 64, label="job", state="stopped"),
]


@pytest.mark.parametrize(
    ("name", "targets"),
    [
        ("web", ["container aaa"]),
        ("a" * 12, ["container aaa"]),
        ("web@eve", ["rootless bbb"]),
        ("job", ["container ccc", "process job"]),
        ("web/shop", []),
    ],
)
def test_a_name_selects_its_containers(name: str, targets: list[str]) -> None:
    outcomes = {"container_states": (ContainerEngineFacts(containers=CONTAINERS),)}
    snapshot = Snapshot("web-1", datetime(2030, 1, 1, tzinfo=UTC), 1.0, "", outcomes)
    assert [f"{target.kind} {target.name[:3]}" for target in find_targets(snapshot, name)] == targets


UNITS = {
    "postgresql": "exited",
    "postgresql@17-main": "running",
    "redis-server": "running",
    "redis-server@b": "running",
}


@pytest.mark.parametrize(
    ("name", "units"),
    [
        ("postgresql", "postgresql postgresql@17-main"),
        ("postgres", "postgresql postgresql@17-main"),
        ("redis", "redis-server redis-server@b"),
        ("redis-server", "redis-server"),
        ("redis-server@b", "redis-server@b"),
        ("redis-server@c", ""),
    ],
)
def test_a_name_selects_the_units_that_run_the_server(name, units):
    states = [
        UnitState(name=f"{key}.service", state="active", detail=value, enabled=True) for key, value in UNITS.items()
    ]
    outcomes = {"unit_states": (UnitStatesFacts(units=states),)}
    snapshot = Snapshot("web-1", datetime(2030, 1, 1, tzinfo=UTC), 1.0, "", outcomes)
    assert [target.name.removesuffix(".service") for target in find_targets(snapshot, name)] == units.split()
