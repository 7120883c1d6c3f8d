"""Every usual spelling of an address or service is the same value, and other text is none."""

import random
from ipaddress import IPv4Address, IPv6Address

import pytest

from bot.core.hosts.endpoint import Endpoint, is_named, parse_endpoint, parse_service

SPELLINGS = {
    "10.0.0.1": ["10.0.0.1", " 10.0.0.1 "],
    "fd00::a": ["FD00::A", "[fd00::a]", "fd00:0000:0000:0000:0000:0000:0000:000a"],
    "[fd00::a]:80": ["[FD00:0:0:0:0:0:0:A]:80", "[fd00::a]:080"],
    "10.0.0.1/udp": ["udp/10.0.0.1"],
    "10.0.0.1:80/tcp": [
        "10.0.0.1:80/TCP", "tcp/10.0.0.1:80", "TCP  10.0.0.1:80", "tcp:10.0.0.1:80", "tcp://10.0.0.1:80",
        "10.0.0.1:80 tcp", "10.0.0.1:80 (TCP)", "-t 10.0.0.1:80", "--tcp-service 10.0.0.1:80",
    ],
    "[fd00::a]:0/sctp": ["SCTP [FD00::A]:0"],
    "mark 16": ["FWM  16", "fwmark 0x10", "-f 16", "fwm:16"],
}  # fmt: skip


@pytest.mark.parametrize("canonical", SPELLINGS)
def test_spellings_have_one_value(canonical: str) -> None:
    assert {str(parse_service(text)) for text in (canonical, *SPELLINGS[canonical])} == {canonical}


@pytest.mark.parametrize(
    "text",
    [
        "", "tcp", "80", "10.0.0", "10.0.0.256", "010.0.0.1", "10.0.0.1:", "10.0.0.1:65536", "10.0.0.1:http",
        "10.0.0.0/24", "10.0.0.1:80/icmp", "tcp/10.0.0.1:80/udp", "[10.0.0.1]:80", "fe80::1%eth0", "[fe80::1%;id]:80",
        "10.0.0.1:80 10.0.0.2:80", "10.0.0.1:\N{ARABIC-INDIC DIGIT EIGHT}", "mark", "mark -1",
    ],
)  # fmt: skip
def test_other_text_has_no_value(text: str) -> None:
    assert parse_service(text) is None
    assert not is_named(text, text)


@pytest.mark.parametrize(
    ("typed", "name", "expected"),
    [
        ("10.0.0.1", "10.0.0.1:80/tcp", True),
        ("10.0.0.1:80", "10.0.0.1:80/udp", True),
        ("[::ffff:10.0.0.1]:80", "10.0.0.1:80", True),
        ("fwm 8", "mark 8", True),
        ("10.0.0.1", "10.0.0.10:80/tcp", False),
        ("10.0.0.1:8", "10.0.0.1:80/tcp", False),
        ("10.0.0.1:0", "10.0.0.1:80/tcp", False),
        ("10.0.0.1:80/tcp", "10.0.0.1:80/udp", False),
        ("fd00::1:80", "[fd00::1]:80/tcp", False),
        ("mark 8", "10.0.0.1:8/tcp", False),
    ],
)
def test_only_an_omitted_part_matches_anything(typed: str, name: str, expected: bool) -> None:
    assert is_named(typed, name) is expected


def test_what_is_printed_can_be_read_again() -> None:
    rng = random.Random(1)
    for _ in range(500):
        sparse_bits = rng.getrandbits(128) & (0xFFFF << 16 * rng.randrange(8) | 0xFFFF << 112)
        address = rng.choice([IPv4Address(rng.getrandbits(32)), IPv6Address(sparse_bits)])
        endpoint = Endpoint(address, rng.choice([None, 0, rng.randrange(65536)]), rng.choice(["", "tcp", "udp"]))
        assert parse_endpoint(str(endpoint)) == parse_endpoint(str(endpoint).upper()) == endpoint
