"""Fixtures `ipvs_lab`, `queue_lab`, …: a fleet with one part, shared by all tests of a module."""

from collections.abc import AsyncIterator, Sequence

import pytest
import pytest_asyncio

from netdiag_demo import Fleet
from netdiag_demo.fleet.faults import heal_all_faults

REPEATS_OPTION = "--incident-repeats"


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(REPEATS_OPTION, type=int, default=1, help="how often to run each incident test")


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", f"incident: causes, diagnoses and fixes a real incident, see {REPEATS_OPTION}")


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    """Repeat each incident test as often as requested. Each repeat is a separate test with its own number."""
    repeat_count = metafunc.config.getoption(
        REPEATS_OPTION, 1
    )  # the option is unknown if pytest was started without the path of this directory
    if repeat_count > 1 and metafunc.definition.get_closest_marker("incident"):
        metafunc.fixturenames.append("_turn")
        metafunc.parametrize(
            "_turn", range(1, repeat_count + 1), ids=lambda repeat: f"turn-{repeat}-of-{repeat_count}", indirect=True
        )


@pytest.fixture
def _turn(request: pytest.FixtureRequest) -> int:
    return int(request.param)


PEOPLE = {name: {"slack": f"U0{name.upper()}", "terminal": name} for name in ("alice", "bob", "carol")}


async def lab(tmp_path_factory: pytest.TempPathFactory, parts: Sequence[str]) -> AsyncIterator[Fleet]:
    async with Fleet.up(tmp_path_factory.mktemp("lab"), hosts=0, parts=parts, people=PEOPLE, gate=True) as fleet:
        yield fleet


def make_lab_fixture(part: str):
    async def up(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Fleet]:
        async for fleet in lab(tmp_path_factory, [part]):
            yield fleet

    return pytest_asyncio.fixture(scope="module", loop_scope="module", name=f"{part}_lab")(up)


ipvs_lab = make_lab_fixture("ipvs")
queue_lab = make_lab_fixture("queue")
memory_lab = make_lab_fixture("memory")
kernel_lab = make_lab_fixture("kernel")


@pytest_asyncio.fixture(loop_scope="module")
async def healed(request: pytest.FixtureRequest) -> AsyncIterator[None]:
    """Remove all faults after a test."""
    yield
    for name in ("ipvs_lab", "queue_lab", "memory_lab", "kernel_lab"):
        if name in request.fixturenames:
            await heal_all_faults(request.getfixturevalue(name))
