"""Fixtures for tests on booted machines. `make machines` runs these tests; see docs/contributing/lab.md."""

import contextlib
from collections.abc import Callable, Iterator

import pytest

from tests.machines.controller import Netdiag, open_controller
from tests.machines.machine import Machine
from tests.machines.network import Network, open_network, unavailable_reason
from tests.machines.roots import RELEASES


@pytest.fixture(scope="session")
def network() -> Iterator[Network]:
    if reason := unavailable_reason():
        pytest.skip(reason)
    with open_network() as isolated_network:
        yield isolated_network


@pytest.fixture(scope="session")
def controller(network: Network) -> Iterator[Machine]:
    with open_controller(network) as booted_machine:
        yield booted_machine


@pytest.fixture(scope="module", params=RELEASES)
def release(request: pytest.FixtureRequest) -> str:
    """Every test that uses a machine runs once for each release. `-k debian13` selects one."""
    return request.param


@pytest.fixture
def boot(controller: Machine, release: str) -> Iterator[Callable[..., Machine]]:
    """`boot(NAME, *NSPAWN_OPTIONS)` boots a new machine, which is discarded after the test."""
    with contextlib.ExitStack() as stack:
        yield lambda name, *options: stack.enter_context(Machine(controller.network, name, release, options=options))


@pytest.fixture
def machine(boot: Callable[..., Machine]) -> Machine:
    """A new machine named `web`. sshd is running; the other servers are installed but stopped."""
    return boot("web")


@pytest.fixture
def netdiag(controller: Machine, machine: Machine) -> Netdiag:
    """A new installation with `machine` in its inventory."""
    installation = Netdiag(controller)
    installation.add(machine)
    return installation
