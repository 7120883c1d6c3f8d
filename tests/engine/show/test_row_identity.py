"""Which rows belong to an address, and which are the same thing."""

import pytest

from bot.core.show.identities import identify_by_text
from bot.core.visit.probe import Reading
from bot.engine.show import topic_fields
from bot.engine.show.tables import list_connections
from bot.engine.show.topic import Selection
from bot.probes._listings import ipvs
from bot.probes._listings.rows import RowListing

SOCKETS = {"0.0.0.0:80": "0.0.0.0:*", "[::]:80": "[::]:*", "10.0.0.1:40000": "10.0.0.2:80"}


@pytest.mark.parametrize(
    ("match", "found"),
    [
        ("10.0.0.1:80", ["0.0.0.0:80"]),
        ("[fd00::1]:80", ["[::]:80"]),
        ("10.0.0.1:81", []),
        ("10.0.0.2:80", ["10.0.0.1:40000"]),
        ("10.0.0.3:80", []),
    ],
)
def test_a_wildcard_listener_serves_only_the_hosts_own_addresses(match, found):
    listing = RowListing(rows=[{"local": local, "peer": peer, "state": "ESTAB"} for local, peer in SOCKETS.items()])
    selection = Selection(match, fields=topic_fields.CONNECTIONS, host_by_address={"10.0.0.3": "db-1"})
    assert [row["local"] for row in list_connections(listing, selection)] == found


def test_a_countdown_is_no_difference_but_a_timeout_is():
    elements = ("1h expires 59m56s964ms", "1h expires 3s", "2h expires 3s")
    first, second, third = (identify_by_text({"text": f"10.1.1.1 timeout {text}"}) for text in elements)
    assert first == second != third


def test_a_firewall_mark_of_both_families_is_two_services():
    server = "  -> [fd00:0000:0000:0000:0000:0000:0000:0050]:0000      Route   1      0          0"
    text = f"in 1 self\nFWM  00000008 rr\n{server}\nFWM  00000008 rr\ntimeouts\n"
    services = ipvs.parse([Reading(text)], {}).services
    assert {service.service: len(service.servers) for service in services} == {"mark 8": 0, "mark 8 IPv6": 1}
