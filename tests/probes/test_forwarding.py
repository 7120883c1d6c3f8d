"""A namespace counts as the host's guest only if the host has an interface that could lead to it."""

import pytest

from bot.core.visit.probe import Reading
from bot.probes.forwarding import parse
from bot.probes.links import Link, LinksFacts
from bot.probes.netns import Namespace, NetnsFacts
from bot.probes.routes import RoutesFacts

PROBE_OUTPUT = "1 1 80\n2 501 3\n\nin 1\n2: eth0    inet 10.0.0.1/24 scope global eth0\nipv4/conf/all/forwarding:0\n"


@pytest.mark.parametrize("gateway", ["169.254.1.1", "10.0.0.1"])
@pytest.mark.parametrize(("veths", "guests"), [([], []), (["cali1"], ["pod"])])
def test_an_isolated_namespace_is_not_a_guest(gateway, veths, guests):
    links = [Link.model_construct(name=name, physical=name == "eth0", kind="") for name in ("eth0", "lo", *veths)]
    route = {"interface": "eth0", "gateway": gateway, "metric": 0, "mtu": 0}
    table = {"default4": [route], "default6": [], "refused": [], "interfaces": ["eth0"]}
    labels = {"1": "host", "2": "pod"}
    dependencies = {
        "netns": NetnsFacts.model_construct(
            namespaces={key: Namespace.model_construct(label=label) for key, label in labels.items()}
        ),
        "routes": RoutesFacts.model_validate({"namespaces": {"2": table}}),
        "links": LinksFacts.model_construct(links=links),
    }
    assert parse([Reading(PROBE_OUTPUT)], dependencies).routers["1"].guests4 == guests
