"""In every awk, a client's conntrack entries are found by their reply direction, and a partial table is unknown."""

import subprocess

import pytest

from bot.probes.flow_conntrack import FIND_REQUESTS
from tests.shells import EACH_AWK

DNAT = "src=10.0.0.2 dst=10.0.9.9 sport=40000 dport=80 src=10.0.1.2 dst=10.0.0.2 sport=8080 dport=40000"
FULL_CLIENT = "fd00:0000:0000:0000:0000:0000:0000:0002"
IPV6 = f"src={FULL_CLIENT} dst=fd01::2 sport=40000 dport=80 src=fd01::2 dst={FULL_CLIENT} sport=80 dport=40000"
CASES = {
    "translated": ("tcp", "10.0.0.2", f"ipv4 2 tcp 6 59 SYN_RECV {DNAT} mark=0 use=1\n", "found"),
    "another client": ("tcp", "10.0.0.20", f"ipv4 2 tcp 6 59 SYN_RECV {DNAT} mark=0 use=1\n", "absent"),
    "the original destination": ("tcp", "10.0.9.9", f"ipv4 2 tcp 6 59 SYN_RECV {DNAT} mark=0 use=1\n", "absent"),
    "an older connection": ("tcp", "10.0.0.2", f"ipv4 2 tcp 6 99 TIME_WAIT {DNAT} [ASSURED] use=1\n", "absent"),
    "another protocol": ("tcp", "10.0.0.2", f"ipv4 2 udp 17 29 {DNAT} use=1\n", "absent"),
    "a UDP stream": ("udp", "10.0.0.2", f"ipv4 2 udp 17 119 {DNAT} [ASSURED] use=1\n", "found"),
    "IPv6 as in /proc": ("tcp", "fd00::2", f"ipv6 10 tcp 6 59 SYN_RECV {IPV6} use=1\n", "found"),
    "an empty table": ("tcp", "10.0.0.2", "", "absent"),
    "found in a sample": ("tcp", "10.0.0.2", f"ipv4 2 tcp 6 59 SYN_RECV {DNAT}\nsampled\n", "found"),
    "not in a sample": ("tcp", "10.0.0.3", f"ipv4 2 tcp 6 59 SYN_RECV {DNAT}\nsampled\n", "unread"),
    "no listing": ("tcp", "10.0.0.2", "unlisted\n", "unread"),
    "an unfamiliar format": ("tcp", "10.0.0.2", "tcp 10.0.0.2 -> 10.0.9.9\n", "unread"),
}


@pytest.mark.parametrize("awk", EACH_AWK)
@pytest.mark.parametrize(("protocol", "client", "table", "expected"), CASES.values(), ids=CASES)
def test_the_requests_of_a_client_are_looked_up(awk, protocol, client, table, expected):
    command = [*awk, "-v", f"client={client}", "-v", f"protocol={protocol}", FIND_REQUESTS]
    assert subprocess.check_output(command, input=table, text=True) == f"{expected}\n"
