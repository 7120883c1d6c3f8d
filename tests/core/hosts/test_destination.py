import pytest

from bot.core.errors import RequestError
from bot.core.hosts.destination import find_destinations, parse_destination, read_destination


@pytest.mark.parametrize(
    ("pattern", "address", "port", "covered"),
    [
        ("10.9.0.2", "10.9.0.2", 80, True),
        ("10.9.0.2", "10.9.0.25", 80, False),
        ("10.9.0.2:80", "10.9.0.2", 8080, False),
        ("10.9.0.2:80", "::ffff:10.9.0.2", 80, True),
        ("10.9.0.2:80", "10.9.0.2:80", 0, True),
        ("10.9.0.2:80", "10.9.0.2", 0, False),
        ("10.9.0.2", "", 80, False),
        ("10.9.0.2", "10.9.0.2/31", 0, False),
        ("10.9.0.0/24", "10.9.0.7", 1, True),
        ("10.9.0.0/24", "10.9.1.7", 1, False),
        ("10.9.0.0/24:443", "10.9.0.7", 80, False),
        ("0.0.0.0/0", "::1", 80, False),
        ("80", "10.9.0.2", 80, True),
        (":80", "", 80, True),
        ("*:80", "10.9.0.2", 8080, False),
        ("[FD00:9::7]:443", "fd00:9::7", 443, True),
        ("fd00:9:0:0::7", "fd00:9::7", 443, True),
        ("fd00:9::7", "fd00:9::70", 443, False),
        ("fd00:9::/64:443", "fd00:9::7", 443, True),
        ("fe80::1%eth0", "fe80::1", 53, True),
    ],
)
def test_a_pattern_matches_whole_addresses_and_ports(pattern: str, address: str, port: int, covered: bool) -> None:
    parsed = parse_destination(pattern)
    assert parsed.covers(read_destination(address, port)) is covered
    assert parse_destination(str(parsed)) == parsed


@pytest.mark.parametrize(
    "text",
    ["", "*", ":", "db:5432", "10.9.0", "10.9.0.7:", "10.9.0.7:5432/tcp", "0", "65536", "1.5", "::/129", "9" * 5000],
)
def test_invalid_destination_is_rejected(text: str) -> None:
    with pytest.raises(RequestError, match=r"is not a destination|invalid port"):
        parse_destination(text)


def test_a_network_with_host_bits_is_not_widened_silently() -> None:
    with pytest.raises(RequestError, match=r"write the network 10\.9\.0\.0/24"):
        parse_destination("10.9.0.7/24")


@pytest.mark.parametrize(
    ("message", "named"),
    [
        ("2026/01/02 03:04:05 [error] 7#7: *1 upstream 10.9.0.25:8080 timed out", ["10.9.0.25:8080"]),
        ('failed, client: 10.9.0.2, upstream: "http://10.9.0.25:81/", host: "10.9.0.1:80"', ["10.9.0.25:81"]),
        ("read udp 10.0.0.1:43210->10.0.0.9:53: i/o timeout", ["10.0.0.9:53"]),
        ('connection to server at "10.0.0.9", port 5432 failed', ["10.0.0.9:5432"]),
        ("Connect call failed ('10.0.0.9', 6379)", ["10.0.0.9:6379"]),
        ("connect to mx.example[10.0.0.9]:25: Connection refused", ["10.0.0.9:25"]),
        ("dial tcp [FD00::9]:443: refused; no route to fd00::a.", ["[fd00::9]:443", "fd00::a"]),
        ("cannot reach db.internal:5432: refused", [":5432"]),
        ("2026-01-02T03:04:05Z 02:00:00:00:00:07 ab:12:00:00:00:07 version 1.2.3.4.5 std::bad_alloc", []),
    ],
)
def test_a_log_message_names_its_destinations_but_not_its_clients(message: str, named: list[str]) -> None:
    assert [str(destination) for destination in find_destinations(message)] == named
