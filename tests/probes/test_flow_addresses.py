"""A destination is an address before anything connects to it, and it is never shell code."""

import shutil
import subprocess
from pathlib import Path

import pytest

from bot.core.errors import RequestError
from bot.core.path.flow import Flow, bind_flow
from bot.core.path.question import parse_question
from bot.core.visit.probe import ParseError, Reading
from bot.probes import flow_attempts, flow_route, flow_seen
from tests import phrases

NOT_ADDRESSES = ["$(id)", "::1%$(id)", "--service=other", "2130706433"]
ROUTE = "forth 0 {to} via {via} dev eth0 src {source}\nasked {asked} 80 tcp - - 0\nname {name}\n"
CONNTRACK_LINE = (
    "tracked tcp 6 9 SYN_SENT src={source} dst=::1 sport=1 dport=2 src={server} dst={client} sport=2 dport=1\n"
)


@pytest.mark.needs("root")
def test_a_host_without_python_takes_the_destination_as_data(tmp_path: Path) -> None:
    for tool in ("bash", "timeout", "sleep"):
        (tmp_path / tool).symlink_to(shutil.which(tool) or tool)

    def connect(destination: str) -> str:
        script = f"ip link set lo up; PATH={tmp_path}\n"
        script += bind_flow(flow_attempts.PROBE, Flow(to=destination, port=9, attempts=1)).script
        result = subprocess.run(["unshare", "-n", "sh", "-c", script], cwd=tmp_path, capture_output=True, check=True)
        return flow_attempts.parse([Reading(result.stdout.decode())], {}).attempts[0].outcome

    connect("::1%$(>marker)")
    assert not (tmp_path / "marker").exists()
    assert connect("::1") == "refused"


def test_the_zone_of_an_ipv6_address_must_be_an_interface_name() -> None:
    assert parse_question("web-1", "[fe80::1%eth0.5]:80").destination == "fe80::1%eth0.5"
    with pytest.raises(RequestError, match=phrases.INVALID_ENDPOINT):
        parse_question("web-1", "[::1%$(id)]:80")


@pytest.mark.parametrize("text", NOT_ADDRESSES)
@pytest.mark.parametrize("field", ["via", "source", "asked", "name"])
def test_a_route_with_anything_but_addresses_is_refused(field: str, text: str) -> None:
    valid_fields = dict.fromkeys(["to", "via", "source", "asked", "name"], "10.0.0.1")
    assert flow_route.parse([Reading(ROUTE.format(**valid_fields))], {}).to == "10.0.0.1"
    with pytest.raises(ParseError, match="expected an address"):
        flow_route.parse([Reading(ROUTE.format(**valid_fields | {field: text}))], {})


@pytest.mark.parametrize("text", NOT_ADDRESSES)
@pytest.mark.parametrize("field", ["source", "server", "client"])
def test_a_conntrack_entry_with_anything_but_addresses_is_refused(field: str, text: str) -> None:
    valid_fields = dict.fromkeys(["source", "server", "client"], "::1")
    assert flow_seen.parse([Reading(CONNTRACK_LINE.format(**valid_fields))], {}).tracked[0].server == "::1"
    with pytest.raises(ParseError, match="expected an address"):
        flow_seen.parse([Reading(CONNTRACK_LINE.format(**valid_fields | {field: text}))], {})


def test_the_next_hop_of_a_broadcast_is_its_address() -> None:
    text = "forth 0 broadcast 10.0.0.255 dev eth0 src 10.0.0.1\nasked 10.0.0.255 9 udp - - 0\nname 10.0.0.255\n"
    assert flow_route.parse([Reading(text)], {}).forth.next_hop == "10.0.0.255"
