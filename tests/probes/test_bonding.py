"""An idle bond member is listed under one reason: down, in another aggregator, or LACP out of sync."""

import pytest

from bot.core.visit.probe import Reading
from bot.probes.bonding import Bond, parse

LACP = "Bonding Mode: IEEE 802.3ad Dynamic link aggregation\nMII Status: up\n"
ACTIVE_LACP_BOND = f"{LACP}Active Aggregator Info:\n\tAggregator ID: 1\n"
ACTIVE_BACKUP_BOND = "Bonding Mode: fault-tolerance (active-backup)\nMII Status: up\n"
IN_SYNC = 63
OUT_OF_SYNC = 7


def format_member(link: str = "up", aggregator: int = 1, actor: int = IN_SYNC, partner: int = IN_SYNC) -> str:
    return (
        f"Slave Interface: eth0\nMII Status: {link}\nAggregator ID: {aggregator}\n"
        f"details actor lacp pdu:\n    port state: {actor}\ndetails partner lacp pdu:\n    port state: {partner}\n"
    )


def read_bond(first: str, last: str) -> Bond:
    """Parse two readings of /proc/net/bonding/bond0."""
    files = ("".join(f"/proc/1/net/bonding/bond0:{line}\n" for line in text.splitlines()) for text in (first, last))
    readings = [Reading(text=f"4026531840 1 90\n\n{file}", uptime=float(index)) for index, file in enumerate(files)]
    [bond] = parse(readings, {}).bonds
    return bond


WITHOUT_PORT_STATE = "Slave Interface: eth0\nMII Status: up\nAggregator ID: 1\n"
REASONS = {
    "healthy": (ACTIVE_LACP_BOND + format_member(), None),
    "down in another aggregator": (ACTIVE_LACP_BOND + format_member("down", 2, OUT_OF_SYNC), "down"),
    "down in the active aggregator": (ACTIVE_LACP_BOND + format_member("down", 1, OUT_OF_SYNC), "down"),
    "up in another aggregator": (ACTIVE_LACP_BOND + format_member("up", 2, OUT_OF_SYNC), "apart"),
    "no active aggregator to compare with": (LACP + format_member("up", 2), None),
    "actor out of sync": (ACTIVE_LACP_BOND + format_member(actor=OUT_OF_SYNC), "out_of_step"),
    "partner out of sync": (ACTIVE_LACP_BOND + format_member(partner=OUT_OF_SYNC), "out_of_step"),
    "collecting but not distributing": (ACTIVE_LACP_BOND + format_member(partner=IN_SYNC & ~0x20), "out_of_step"),
    "no port state": (ACTIVE_LACP_BOND + WITHOUT_PORT_STATE, None),
    "no port state, actor churned": (
        f"{ACTIVE_LACP_BOND}{WITHOUT_PORT_STATE}Actor Churn State: churned\n",
        "out_of_step",
    ),
    "no port state, partner churned": (
        f"{ACTIVE_LACP_BOND}{WITHOUT_PORT_STATE}Partner Churn State: churned\n",
        "out_of_step",
    ),
}


@pytest.mark.parametrize(("text", "reason"), REASONS.values(), ids=REASONS.keys())
def test_a_member_is_listed_under_one_reason_at_most(text: str, reason: str | None) -> None:
    bond = read_bond(text, text)
    members_by_reason = {name: names for name in ("down", "apart", "out_of_step") if (names := getattr(bond, name))}
    assert members_by_reason == ({reason: ["eth0"]} if reason else {})


@pytest.mark.parametrize("states", [(IN_SYNC, OUT_OF_SYNC), (OUT_OF_SYNC, IN_SYNC)])
def test_lacp_must_be_out_of_sync_in_both_readings(states: tuple[int, int]) -> None:
    assert read_bond(*(ACTIVE_LACP_BOND + format_member(partner=state) for state in states)).out_of_step == []


@pytest.mark.parametrize(
    ("intervals", "monitored"),
    [
        ("MII Polling Interval (ms): 0\n", False),
        ("MII Polling Interval (ms): 100\n", True),
        ("MII Polling Interval (ms): 0\nARP Polling Interval (ms): 1000\n", True),
    ],
)
def test_either_mii_or_arp_polling_monitors_a_bond(intervals: str, monitored: bool) -> None:
    assert read_bond(ACTIVE_BACKUP_BOND + intervals, ACTIVE_BACKUP_BOND + intervals).monitored is monitored
