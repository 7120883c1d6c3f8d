"""A filter selects by meaning: an address is not a substring, and a port is not a part of an address."""

import pytest

from bot.core.show.row_filter import filter_rows, find_literal


@pytest.mark.parametrize(
    ("match", "selected", "skipped"),
    [
        ("10.0.0.1", "via 10.0.0.1 dev eth0", "via 10.0.0.10 dev eth0"),
        ("10.0.0.1", "-s 10.0.0.0/8", "-s 110.0.0.0/8"),
        ("10.0.0.1", "[::ffff:10.0.0.1]:80", "::/0"),
        ("10.0.0.7", "10.0.0.5-10.0.0.9", "10.0.0.8-10.0.0.9"),
        ("10.0.0.0/24", "10.0.0.9:80", "10.0.1.9:80"),
        ("FD00:0::1", "[fd00::1]:80", "[fd00::1a]:80"),
        ("10.0.0.1:80", "-d 10.0.0.1/32 --dport 80", "10.0.0.1:8080"),
        ("[fd00::1]:80", "[fd00::1]:80", "[fd00::1]:81"),
        ("TCP/[FD00:0::1]:80", "tcp [fd00::1]:80", "udp [fd00::1]:80"),
        ("10.0.0.1:80/tcp", "10.0.0.1:80", "10.0.0.1:81"),
        ("80", "10.0.0.1:80", "10.0.0.80:22"),
        (":80", "*:80", "[fd00::80]:22"),
        ("53", "127.0.0.9%lo:53", "02:00:00:00:00:53"),
        ("24", "dport { 22, 24 }", "10.0.0.0/24"),
        ("8080", "--dport 8000:9000", "dport 9000-9100"),
        ("close_wait", "tcp CLOSE-WAIT", "tcp TIME-WAIT"),
        ("tcp_*mem", "net.ipv4.tcp_rmem", "net.core.rmem_max"),
        ("nginx[8]", "nginx[8]", "nginx8"),
    ],
)
def test_a_filter_selects_only_its_rows(match: str, selected: str, skipped: str) -> None:
    assert filter_rows([{"text": selected}, {"text": skipped, "detail": selected}], match) == [{"text": selected}]


def test_only_digits_and_dots_reach_a_host() -> None:
    matches = ("10.0.0.1:80", ":80", "10.0.0.0/8", "::1", "1/p;e id", "²")
    assert list(map(find_literal, matches)) == ["10.0.0.1", "80", "", "", "", ""]
