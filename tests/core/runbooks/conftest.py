from collections.abc import Iterator

import pytest

from tests.fakes.gate import GateHost
from tests.fakes.runbooks import RunbookHost, trusted_directory
from tests.shells import SYSTEMS, mark_programs

GATE_SETUPS = [pytest.param(f"gate-{name}", marks=mark_programs(*programs)) for name, programs in SYSTEMS.items()]


def open_host(setup: str) -> Iterator[RunbookHost]:
    mode, system = setup.split("-")
    with trusted_directory() as root, GateHost(root, system).serve() as gate:
        yield RunbookHost(gate, gated=mode == "gate")


@pytest.fixture(params=[*GATE_SETUPS, "root-dash"])
def host(request: pytest.FixtureRequest) -> Iterator[RunbookHost]:
    """The gate with each shell and awk, and root mode."""
    yield from open_host(request.param)


@pytest.fixture
def debian() -> Iterator[RunbookHost]:
    yield from open_host("gate-dash")
