"""A process that the visit could not have seen is not reported as missing."""

from dataclasses import replace

import pytest

from bot.core.visit.probe import NoEvidence, Unknown
from bot.probes import keepalived, programs
from bot.probes.netns import NetnsFacts
from tests.probes.outcomes import load_input

HIDDEN = "/proc hides the processes of other users (hidepid=2)"


def test_keepalived_is_not_reported_as_stopped_if_processes_are_hidden() -> None:
    readings, other_facts = load_input("keepalived", "left-behind-with-includes")
    assert not keepalived.parse(readings, other_facts).running
    netns = NetnsFacts.model_construct(namespaces={}, hidden=[HIDDEN])
    with pytest.raises(NoEvidence, match="keepalived may be running"):
        keepalived.parse(readings, {**other_facts, "netns": netns})


@pytest.mark.parametrize(("cgroup", "is_complete"), [("0::/system.slice/db.service", True), ("", False)])
def test_the_programs_are_incomplete_if_nothing_names_their_services(cgroup: str, is_complete: bool) -> None:
    (reading,), other_facts = load_input("programs", "services")
    text = f"programs 1\nrun 1 700 1000 1000 1024 0\t{cgroup}\tpostgres\n"
    facts = programs.parse([replace(reading, text=text)], {**other_facts, "units": Unknown("it timed out")})
    assert (not facts.unseen) is is_complete
