"""A host on which a change takes long enough to be interrupted."""

from pathlib import Path

from bot.core.people import AccountStatus, Actor
from tests.fakes.changes import ChangeHarness

ALICE = AccountStatus(Actor("slack", "T0TEAM:U0ALICE"))


def slow_world(root: Path) -> ChangeHarness:
    """A host on which the step takes a while: long enough to kill the process that waits for it."""
    world = ChangeHarness(root)
    write = world.host.write
    world.host.write = lambda value: ("sh", "-c", 'sleep 1; exec "$@"', "sh", *write(value))  # type: ignore[method-assign]
    return world
