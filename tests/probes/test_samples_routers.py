"""Bonds, clocks and UDP sockets of many hosts are read correctly, or refused with a reason."""

from collections.abc import Callable
from typing import Any

import pytest

from bot.core.visit.probe import ParseError
from bot.probes.bonding import parse_bond
from bot.probes.clock import parse_ntp, parse_timesyncd
from bot.probes.udp_sockets import parse_address, split_row
from tests.probes.sample_files import read_sample

pytestmark = pytest.mark.public_samples

BONDS = {
    "facter-bond_interface_data": (True, ["eth2", "eth3"], [], ["eth3"], True),
    "insights-bond.BONDINFO_1": (False, ["eno1", "eno2"], [], [], False),
    "insights-bond.BONDINFO_MODE_2": (False, ["eno1", "eno2"], [], [], False),
    "insights-bond.BONDINFO_MODE_4": (True, ["eth1", "eth2"], [], ["eth2"], True),
}


@pytest.mark.parametrize(("name", "expected"), BONDS.items(), ids=BONDS.keys())
def test_bonds_from_many_kernels_are_parsed(name: str, expected: tuple[Any, ...]) -> None:
    bond = parse_bond(read_sample(f"bonding/{name}"), name="bond0")
    members = [member.name for member in bond.legs]
    assert (bond.lacp, members, bond.down, bond.apart, bond.partner_missing) == expected
    assert bond.monitored


def test_churned_lacp_partner_is_detected() -> None:
    bond = parse_bond(read_sample("bonding/facter-bond_interface_data"), name="bond0")
    assert [(member.aggregator, member.churned, member.failures, member.speed) for member in bond.legs] == [
        (1, True, 1, "1000 Mbps"),
        (2, True, 1, "1000 Mbps"),
    ]


CLOCKS: dict[str, tuple[Callable[[list[str]], dict[str, object]], bool, float | None, int | None, str]] = {
    "time/insights-ntp_sources.ntpd_qn_doc": (parse_ntp, True, -0.001939, 1, "2001:388:608c:8"),
    "time/insights-ntp_sources.ntpd_output": (parse_ntp, True, -0.000149, 2, "ntp103.cm4.tbsi"),
    "time/insights-ntp_sources.ntpd_qn": (parse_ntp, False, None, None, ""),
    "time/jc-centos-7.7-ntpq-p.out": (parse_ntp, False, None, None, ""),
    "time/jc-generic-timedatectl-timesync-status.out": (
        parse_timesyncd,
        True,
        0.005224,
        1,
        "216.239.35.8 (time.google.com)",
    ),
}


@pytest.mark.parametrize("name", CLOCKS)
def test_status_of_many_time_daemons_is_parsed(name: str) -> None:
    parse, synchronized, offset, stratum, source = CLOCKS[name]
    parsed = parse(read_sample(name))
    assert (parsed["synchronized"], parsed["offset"], parsed["stratum"], parsed["source"]) == (
        synchronized,
        offset,
        stratum,
        source,
    )


UDP = {
    "hotsos-kubernetes.udp": ["127.0.0.53:53", "10.6.3.201:68", "0.0.0.0:8472"],
    "pcp-bigsys-hpbl920gen8.udp": ["0.0.0.0:68", "0.0.0.0:619", "0.0.0.0:111", "0.0.0.0:631", "10.16.184.81:123"],
}


@pytest.mark.parametrize(("name", "expected"), UDP.items(), ids=UDP.keys())
def test_udp_sockets_from_many_kernels_are_parsed(name: str, expected: list[str]) -> None:
    rows = [split_row(line) for line in read_sample(f"proc_net_udp/{name}")[1:]]
    assert [parse_address(words[1])[0] for words in rows][: len(expected)] == expected
    assert {words[-1] for words in rows} == {"0"}


@pytest.mark.parametrize(
    ("read", "name"),
    [
        (lambda text: parse_bond(text, name="x"), "bonding/insights-teamdctl_state_dump.TEAMDCTL_STATE_DUMP_INFO_NONE"),
        (lambda text: parse_bond(text, name="x"), "bonding/insights-bond.CONTEXT_PATH_1"),
        (parse_ntp, "time/insights-ntp_sources.ntpq_leap_output_2"),
        (lambda text: [split_row(line) for line in text], "proc_net_udp/procfs-proc_net_udp_broken"),
        (lambda text: [split_row(line) for line in text[1:]], "proc_net_udp/node_exporter-proc_net_udp"),
    ],
)
def test_unrelated_output_is_rejected(read: Callable[[list[str]], object], name: str) -> None:
    with pytest.raises(ParseError):
        read(read_sample(name))
