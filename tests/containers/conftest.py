"""Fixtures for tests on real Docker and Podman. `make containers` runs these tests; see docs/contributing/lab.md."""

from collections.abc import Iterator

import pytest

from tests.containers.engine import ENGINE_KINDS, Engine
from tests.containers.machine import EngineMachine
from tests.containers.site import open_site
from tests.machines.controller import Netdiag
from tests.machines.machine import Machine
from tests.machines.network import SUBNET, unavailable_reason

ADDRESS = f"{SUBNET}.9"


@pytest.fixture(scope="session")
def controller() -> Iterator[Machine]:
    if reason := unavailable_reason():
        pytest.skip(reason)
    with open_site() as booted_machine:
        yield booted_machine


@pytest.fixture(scope="session")
def first_installation(controller: Machine) -> tuple[Netdiag, str]:
    """An installation for `box`, and the gate's installer. Creating them takes longer than most tests."""
    installation = Netdiag(controller)
    with EngineMachine(controller.network, "box", ADDRESS) as booted_machine:
        installation.add(booted_machine, gate=True)
    return installation, installation.write_installer()


@pytest.fixture
def machine(controller: Machine) -> Iterator[EngineMachine]:
    """A new machine named `box`."""
    with EngineMachine(controller.network, "box", ADDRESS) as booted_machine:
        yield booted_machine


@pytest.fixture(params=ENGINE_KINDS)
def engine(request: pytest.FixtureRequest, machine: EngineMachine) -> Engine:
    """A test runs once for each engine, unless it is marked with `only`."""
    return Engine(machine, request.param)


@pytest.fixture
def netdiag(controller: Machine, first_installation: tuple[Netdiag, str], machine: EngineMachine) -> Netdiag:
    """A new installation that reaches `machine` through the gate."""
    first, installer = first_installation
    machine.sh("cat >/run/gate.sh; sh /run/gate.sh install", stdin=installer)
    installation = Netdiag(controller)
    controller.sh(f"cd {first.directory}; tar -c --exclude=./state . | tar -x -C {installation.directory}")
    return installation
