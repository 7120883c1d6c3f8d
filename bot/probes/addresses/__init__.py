"""Reads the uplink's IPv4 addresses, and the IPv6 addresses that failed duplicate address detection.

No packets are sent. The kernel detects duplicate IPv6 addresses itself, and duplicate IPv4 addresses are found by
comparing the hosts of a run.
"""

import ipaddress
import re
from collections.abc import Sequence

from pydantic import Field

from bot.core.text import sanitize_text
from bot.core.visit.probe import Facts, Gather, JoinedFacts, ParseError, Probe, Reading, Scope
from bot.core.visit.scripts import read_script
from bot.probes._shared.text import (
    EXPECT_OUTPUT,
    InNamespace,
    parse_address_row,
    parse_process_lines,
    require_evidence,
    require_tools,
    split_netns,
)
from bot.probes.netns import label_namespaces

_DAD_FAILED = 0x08


class UplinkAddress(Facts):
    """An IPv4 address on the interface of the default route."""

    interface: str
    """Interface name."""
    address: str
    """The address."""
    network: str
    """Its network, for example "192.0.2.0/24"."""


class FailedAddress(InNamespace):
    """An IPv6 address that the kernel is not using because another host already has it."""

    interface: str
    """Interface name."""
    address: str
    """The address."""


class AddressesFacts(Facts):
    """Addresses that are checked for duplicates."""

    gateway: str
    """IPv4 default gateway of the host's namespace; empty if there is none."""
    gateway_mac: str
    """MAC address of the gateway; empty if unknown. Hosts that see the same one are on the same network."""
    mac: str = ""
    """MAC address of the uplink interface; empty if unknown."""
    neighbours: dict[str, str] = Field(default_factory=dict)
    """ARP entries on the uplink, as MAC addresses by IPv4 address; at most 200."""
    uplink: list[UplinkAddress]
    """IPv4 addresses of the uplink. Other interfaces are omitted, because container bridges reuse addresses."""
    ipv6: bool = True
    """Whether the host has IPv6."""
    failed: list[FailedAddress]
    """IPv6 addresses in any namespace that failed duplicate address detection (flag 0x08 in if_inet6)."""


GATHER = Gather((), awk=read_script(__name__, "gather.awk"))

SCRIPT = require_tools("grep", "ip") + EXPECT_OUTPUT + read_script(__name__, "read_gateway.sh")

_IF_INET6_ROW = re.compile(r"([0-9a-f]{32}) [0-9a-f]{1,8} [0-9a-f]{1,4} [0-9a-f]{1,4} ([0-9a-f]{1,4}) +(\S{1,60})")
_GATEWAY_LINE = re.compile(r"via (\S{1,60}) ([0-9A-F]{8})(?: ([0-9a-f:]{0,59}))?")
_MAX_NEIGHBORS = 200


def parse(readings: Sequence[Reading], other_facts: JoinedFacts) -> AddressesFacts:
    """Parse the failed addresses, the default route, its ARP entry and its addresses. Raises ParseError."""
    require_evidence(other_facts, "netns")
    netns_by_pid, body = split_netns(readings[-1].text)
    if_inet6_text, separator, rest = f"\n{body}".partition("\n\n")
    if not separator:
        raise ParseError(f"expected the default route, got {body[:60]!r}")
    labels = label_namespaces(other_facts)
    failed_addresses = []
    rows = [row for row in if_inet6_text.splitlines() if row]
    for pid, _, line in parse_process_lines(row for row in rows if not row.endswith("if_inet6:")):
        match = _IF_INET6_ROW.fullmatch(line.strip())
        if match is None or pid not in netns_by_pid:
            raise ParseError(f"expected a row of if_inet6, got {line[:60]!r}")
        address_hex, flags_hex, interface_name = match.groups()
        if int(flags_hex, 16) & _DAD_FAILED:
            inode = netns_by_pid[pid]
            address = str(ipaddress.IPv6Address(int(address_hex, 16)))
            interface = sanitize_text(interface_name, 40)
            failed_addresses.append(
                FailedAddress(netns=inode, netns_label=labels[inode], interface=interface, address=address)
            )
    gateway_line, _, rest = rest.partition("\n")
    if not gateway_line.strip():
        return AddressesFacts(gateway="", gateway_mac="", uplink=[], ipv6=bool(rows), failed=failed_addresses)
    if (gateway_match := _GATEWAY_LINE.fullmatch(gateway_line)) is None:
        raise ParseError(f"expected the default route, got {gateway_line[:60]!r}")
    gateway = str(ipaddress.IPv4Address(bytes.fromhex(gateway_match[2])[::-1]))
    arp_text, _, address_rows = f"\n{rest}".partition("\n\n")
    mac_by_address = {}
    for arp_row in arp_text.splitlines():
        match arp_row.split():
            case [neighbor_address, _, _, mac, _, *_] if mac.strip("0:"):  # an unresolved entry has only zeros
                mac_by_address[neighbor_address] = sanitize_text(mac, 40)
    return AddressesFacts(
        gateway=gateway,
        gateway_mac=mac_by_address.get(gateway, ""),
        mac=gateway_match[3] or "",
        neighbours={sanitize_text(address, 40): mac for address, mac in list(mac_by_address.items())[:_MAX_NEIGHBORS]},
        uplink=[_build_uplink_address(*row) for line in address_rows.splitlines() if (row := parse_address_row(line))],
        ipv6=bool(rows),
        failed=failed_addresses,
    )


def _build_uplink_address(interface: str, cidr: str) -> UplinkAddress:
    return UplinkAddress(
        interface=sanitize_text(interface, 40),
        address=cidr.partition("/")[0],
        network=str(ipaddress.ip_network(cidr, strict=False)),
    )


PROBE = Probe(
    name="addresses",
    question="Which IPv4 addresses are on the uplink, and did any IPv6 address fail duplicate address detection?",
    script=SCRIPT,
    parse=parse,
    facts=AddressesFacts,
    scope=Scope.NETNS,
    after=("netns",),
    gather=GATHER,
)
