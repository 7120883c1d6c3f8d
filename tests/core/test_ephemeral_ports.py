"""A port is ephemeral only by the range of its own namespace."""

import pytest

from bot.core.ephemeral_ports import parse_ephemeral_ports


@pytest.mark.parametrize(
    ("port_range", "reserved", "port", "kind"),
    [
        ("32768\t60999", "", 32_767, "fixed"),
        ("32768\t60999", "", 32_768, "ephemeral"),
        ("32768 60999", "", 60_999, "ephemeral"),
        ("32768 60999", "", 61_000, "fixed"),
        ("32768 60999", "8080,50051", 50_051, "fixed"),
        ("10000 20000", "", 50_051, "fixed"),
        ("1024 65535", "", 443, "fixed"),
        ("1024 65535", "", 5353, "fixed"),
        ("1024 65535", "", 8000, "fixed"),
        ("1024 65535", "", 8125, "fixed"),
        ("1024 65535", "", 21_873, "ambiguous"),
        ("1024 65535", "21870-21873", 21_873, "fixed"),
        ("1024 65535", "", 65_535, "ephemeral"),
        ("", "", 21_873, "fixed"),
        ("unreadable", "", 65_535, "ephemeral"),
    ],
)
def test_a_port_is_classified_by_the_range(port_range, reserved, port, kind):
    assert parse_ephemeral_ports(port_range, reserved).classify(port) == kind
