"""A filter selects by meaning: an address is not a substring, and a port is not a part of an address."""

import pytest

from bot.core.errors import RequestError
from bot.core.report.show_request import ShowRequest, join_filter, split_arguments, split_filter
from bot.core.show.row_filter import filter_rows, find_literal
from bot.engine.show.topics import TOPICS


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
        ("eth1", "dev eth1.100", "dev veth1 dev eth10"),
        ("10.0.1", "10.0.1.5", "10.0.10.1 110.0.1.5"),
        ("'no route'", "no route to host", "route: no"),
    ],
)
def test_a_filter_selects_only_its_rows(match: str, selected: str, skipped: str) -> None:
    assert filter_rows([{"text": selected}, {"text": skipped, "detail": selected}], match) == [{"text": selected}]


def test_only_digits_and_dots_reach_a_host() -> None:
    matches = ("10.0.0.1:80", ":80", "10.0.0.0/8", "::1", "1/p;e id", "²", "not 80", "80,443", "tcp 80")
    assert list(map(find_literal, matches)) == ["10.0.0.1", "80", "", "", "", "", "", "", "80"]


SOCKET = {"state": "ESTAB", "protocol": "tcp", "local": "10.0.0.1:80", "peer": "10.0.0.2:4000", "process": "nginx[22]"}
UNIT = {"kind": "unit", "name": "nginx.service", "state": "active", "substate": "running"}


@pytest.mark.parametrize(
    ("topic", "match", "selected", "skipped"),
    [
        ("connections", "not established", SOCKET | {"state": "SYN-SENT"}, SOCKET),
        ("connections", "state!=estab,fin_wait2", SOCKET | {"state": "FIN-WAIT-1"}, SOCKET | {"state": "FIN-WAIT-2"}),
        ("connections", "except port 22", SOCKET, SOCKET | {"peer": "10.0.0.2:22"}),
        ("connections", "!22", SOCKET, SOCKET | {"local": "10.0.0.1:22"}),
        ("connections", "pid=22 tcp", SOCKET, SOCKET | {"protocol": "udp"}),
        ("connections", "10.0.0.2:80", SOCKET | {"peer": "10.0.0.2:80"}, SOCKET),
        ("connections", "10.0.0.1:80/udp", SOCKET | {"protocol": "udp"}, SOCKET),
        ("connections", "local=80", SOCKET, SOCKET | {"local": "10.0.0.1:1", "peer": "10.0.0.2:80"}),
        ("connections", "process=nginx", SOCKET, SOCKET | {"process": "nginx-exporter[7]"}),
        ("connections", "'process=web content'", SOCKET | {"process": "Web Content[7]"}, SOCKET),
        ("connections", "Recv-Q!=0", SOCKET | {"recv_q": 10}, SOCKET | {"recv_q": 0}),
        ("services", "active", UNIT, UNIT | {"name": "active-sync.service", "state": "inactive", "substate": "dead"}),
        ("services", "name=nginx", UNIT, UNIT | {"name": "nginx-debug.service"}),
        ("interfaces", "down", {"state": "NO-CARRIER"}, {"state": "UP", "text": "downlink0 UP"}),
        ("routes", "interface=eth0", {"text": "nexthop dev eth1 nexthop dev eth0"}, {"text": "default dev eth0.7"}),
        ("routes", "gateway=10.0.0.1", {"text": "default via 10.0.0.1"}, {"text": "default via 10.0.0.2 src 10.0.0.1"}),
        ("firewall", "chain=INPUT", {"section": "nft inet f chain input"}, {"text": "-A FORWARD -j INPUT"}),
        ("firewall", "table=nat", {"section": "iptables-nft nat"}, {"section": "nft ip filter chain nat"}),
        ("conntrack", "syn_sent", {"text": "tcp SYN_SENT [UNREPLIED]"}, {"text": "tcp SYN_SENT2"}),
        ("ipvs-table", "6379", {"service": "10.0.0.1:6379/tcp"}, {"service": "10.0.0.1:80/tcp", "weight": 6379}),
    ],
)
def test_a_filter_compares_fields(topic: str, match: str, selected: dict, skipped: dict) -> None:
    assert TOPICS[topic].select(match).filter([selected, skipped]) == [selected]


@pytest.mark.parametrize(
    ("match", "error"),
    [
        ("colour=red", 'no field "colour".*address, .*local'),
        ("state=estabished", 'no state "estabished".*established'),
        ("pid=nginx", "pid takes a number"),
        ("port=", "needs a value"),
        ("80 not", "needs a value after it"),
    ],
)
def test_a_filter_that_cannot_match_is_refused(match: str, error: str) -> None:
    with pytest.raises(RequestError, match=error):
        TOPICS["connections"].select(match)


def test_a_filter_survives_being_written_as_a_command() -> None:
    words = ["state!=established", "process=Web Content", "it's", r"a\x2db.service", "not", "netns=shop"]
    assert split_filter(join_filter(words)) == words
    assert split_arguments([*words, "netns=web"]) == (join_filter(words), "web")
    command = ShowRequest("web-1", "connections", join_filter(words[:2])).to_text()
    assert command == "show web-1 connections state!=established 'process=Web Content'"
