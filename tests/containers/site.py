"""The network around the container hosts. The controller is their DNS server, and serves one external name."""

import contextlib
from collections.abc import Iterator

import pytest

from tests.machines.controller import open_controller
from tests.machines.machine import Machine
from tests.machines.network import DNS_SERVER, open_network

API_HOSTNAME = "api.example.org"
SET_UP = f"""
systemctl stop dns
systemd-run --unit=site-dns dnsmasq -k -C /dev/null --no-resolv --no-hosts --bind-interfaces -a {DNS_SERVER} \\
    --local=/#/ --host-record={API_HOSTNAME},{DNS_SERVER}
systemctl start nginx
"""


@contextlib.contextmanager
def open_site() -> Iterator[Machine]:
    """Yields the controller."""
    with open_network() as network, open_controller(network) as controller:
        controller.sh(SET_UP)
        yield controller


def only(*kinds: str) -> pytest.MarkDecorator:
    """Run a test on these engines instead of all."""
    return pytest.mark.parametrize("engine", kinds, indirect=True)
