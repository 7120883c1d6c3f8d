"""The probes that query a DNS server or a routing daemon cannot be steered by a name or by the daemon's user."""

import pytest

from bot.core.path.flow import Flow, bind_flow
from bot.probes import flow_dns, flow_routing
from tests.probes.log_host import LogHost

pytestmark = pytest.mark.needs("namespaces")

# The client only reports its uid. tests/accuracy/test_routing_daemons.py runs the real daemons.
BIRD_SOCKET = """
mkdir /run/bird; python3 -c 'import socket; socket.socket(socket.AF_UNIX).bind("/run/bird/bird.ctl")'
printf '#!/bin/sh\\necho "10.0.0.$(($(id -u) %% 256))/32 unicast"\\n' >/srv/birdc; chmod 755 /srv/birdc; PATH=/srv:$PATH
"""
LINK = "mv /run/bird/bird.ctl /run/bird/other; ln -s bird/other /run/bird.ctl; chown 4242 /run/bird"


@pytest.mark.parametrize(
    ("directory", "user"), [("", 0), ("chown 4242 /run/bird", 4242), ("chmod 777 /run/bird", 65534), (LINK, 65534)]
)
def test_root_socket_is_accessed_as_the_user_who_could_have_placed_it(directory: str, user: int) -> None:
    script = bind_flow(flow_routing.PROBE, Flow("10.0.0.1")).script
    assert f"known bird 10.0.0.{user % 256}/32" in LogHost("dash").run(BIRD_SOCKET + directory, script)


@pytest.mark.parametrize("name", ["1.1%51200d", "a." * 200])
def test_nothing_is_sent_for_a_destination_that_is_no_dns_name(name: str) -> None:
    script = bind_flow(flow_dns.PROBE, Flow(name)).script
    output = LogHost("dash").run("", f"(\n{script}\n) 2>&1; :")
    assert output.startswith("the destination is")
    assert "server" not in output
