"""Reads the IP addresses in each of the host's network namespaces, and the MAC addresses of its interfaces.

This identifies the owner of a connection's next hop. Namespaces are not entered: the kernel lists local addresses in
/proc/PID/net/fib_trie and if_inet6.
"""

import ipaddress
from collections.abc import Sequence

from bot.core.text import sanitize_text
from bot.core.visit.probe import Facts, Gather, JoinedFacts, ParseError, Probe, Reading
from bot.core.visit.scripts import read_script
from bot.probes._shared.text import get_namespace_id, parse_process_lines, require_evidence, split_netns
from bot.probes.netns import get_engines, get_namespaces, label_namespaces


class AddressedNamespace(Facts):
    """The addresses of one network namespace."""

    label: str
    """Readable name: "host", a pod, a container or a unit."""
    pid: int
    """Pid of a process in the namespace, for `nsenter -t`; 0 for the host's own."""
    addresses: list[str]
    """IP addresses, excluding loopback and link-local; at most 256."""


class HostAddressesFacts(Facts):
    """IP addresses by namespace, and the MAC addresses in the host's own namespace."""

    namespaces: dict[str, AddressedNamespace]
    """Addresses by namespace id."""
    cards: dict[str, str]
    """MAC address of each interface in the host's own namespace."""


GATHER = Gather(("/sys/class/net/*/address", "net/if_inet6"), awk=read_script(__name__, "gather.awk"))

_MAX_ADDRESSES = 256
_IPV6_HEX_LENGTH = 32


def parse(readings: Sequence[Reading], other_facts: JoinedFacts) -> HostAddressesFacts:
    """Parse the IP and MAC addresses. Raises ParseError."""
    require_evidence(other_facts, "netns")
    netns_by_pid, body = split_netns(readings[-1].text)
    # The added newline makes the separator match even if there are no address rows.
    rows, separator, interface_rows = f"\n{body}".partition("\n\n")
    if not separator:
        raise ParseError(f"expected addresses and interfaces, got {body[:60]!r}")
    namespaces = get_namespaces(other_facts)
    labels = label_namespaces(other_facts)
    addresses: dict[str, dict[str, None]] = {inode: {} for inode in netns_by_pid.values()}
    for pid, _, line in parse_process_lines(row for row in rows.splitlines() if row):
        addresses[get_namespace_id(netns_by_pid, pid)][_parse_address(line.strip())] = None
    # The lowest pid can be that of rootless Podman's port forwarder, which does not see the container's files.
    container_pids = {
        (container.netns, container.label): container.pid for container in get_engines(other_facts).containers
    }
    addressed_namespaces = {}
    for pid, inode in netns_by_pid.items():
        is_host = inode in namespaces and namespaces[inode].host
        addressed_namespaces[inode] = AddressedNamespace(
            label=labels[inode],
            pid=0 if is_host else container_pids.get((inode, labels[inode]), pid),
            addresses=list(addresses[inode])[:_MAX_ADDRESSES],
        )
    mac_by_interface = {}
    for line in interface_rows.splitlines():
        name, _, mac = line.partition(" ")
        if mac.strip("0:"):
            mac_by_interface[sanitize_text(name, 40)] = sanitize_text(mac, 60)
    return HostAddressesFacts(namespaces=addressed_namespaces, cards=mac_by_interface)


def _parse_address(text: str) -> str:
    try:
        if len(text) == _IPV6_HEX_LENGTH:
            return str(ipaddress.IPv6Address(int(text, 16)))
        return str(ipaddress.IPv4Address(text))
    except ValueError:
        raise ParseError(f"expected an address, got {text[:60]!r}") from None


PROBE = Probe(
    name="host_addresses",
    question="Which addresses belong to this host?",
    script="",
    parse=parse,
    facts=HostAddressesFacts,
    after=("netns", "container_engine"),
    labels=("container_engine",),
    gather=GATHER,
)
