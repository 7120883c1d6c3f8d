"""Facts are validated, and a value that fails validation makes only its own probe unknown."""

import json
from collections.abc import Sequence

import pytest
from pydantic import ValidationError

from bot.core.visit.output import VisitOutput, parse_readings
from bot.core.visit.probe import Facts, JoinedFacts, Probe, Reading, Sampling, Unknown
from bot.probes.routes import Route


class Ports(Facts):
    """The ports that a host printed."""

    ports: list[int]


def _parse(readings: Sequence[Reading], _facts: JoinedFacts) -> Ports:
    return Ports(ports=json.loads(readings[-1].text))


@pytest.mark.parametrize("sampling", [Sampling.ONCE, Sampling.MOMENTARY])
def test_a_value_that_fails_validation_makes_only_its_probe_unknown(sampling: Sampling) -> None:
    texts = {"good": "[80]", "bad": '[80, "<!channel>"]'}
    probes = [Probe(name, "Which ports are open?", "", _parse, Ports, sampling=sampling) for name in texts]
    readings = {name: dict.fromkeys((1, 2, 3), Reading(text)) for name, text in texts.items()}
    outcomes = parse_readings(VisitOutput(readings, ended=True), probes, root=True)
    assert outcomes["good"][-1] == Ports(ports=[80])
    assert isinstance(outcomes["bad"], Unknown)
    assert outcomes["bad"].applies
    assert "Ports.ports.1" in outcomes["bad"].reason


def test_the_facts_of_a_shipped_probe_convert_and_check_their_values() -> None:
    assert Route(interface="eth0", gateway="", metric="80", mtu=0).metric == 80
    with pytest.raises(ValidationError):
        Route(interface="eth0", gateway="", metric="nonsense", mtu=0)
