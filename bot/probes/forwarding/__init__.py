"""Reads the forwarding settings of network namespaces, and which other namespaces use them as a gateway.

With forwarding disabled, the kernel counts packets for other addresses as InAddrErrors. A namespace is only entered if
that counter rose, or if it does not forward while other namespaces on the machine have a gateway.
"""

import re
from collections.abc import Mapping, Sequence

from bot.core.text import sanitize_text
from bot.core.visit.probe import Facts, Gather, JoinedFacts, ParseError, PartialFacts, Probe, Reading, Sampling, Scope
from bot.core.visit.scripts import read_script
from bot.probes._shared.text import (
    ADDRESS_ROWS,
    FIND_IP,
    REPORT_INACCESSIBLE,
    explain_inaccessible,
    parse_address_row,
    require_evidence,
    require_tools,
    split_by_namespace,
    split_inaccessible,
    split_netns,
)
from bot.probes.links import Link, LinksFacts
from bot.probes.netns import label_namespaces
from bot.probes.routes import RoutesFacts

MAX_LISTED = 50


class Router(Facts):
    """A network namespace that receives packets for other addresses, or that is another namespace's gateway."""

    netns_label: str
    """Readable name of the namespace: "host", a pod, a container or a unit."""
    forwards4: bool
    """Whether it forwards IPv4 (net.ipv4.ip_forward)."""
    forwards6: bool | None
    """Whether it forwards IPv6 (net.ipv6.conf.all.forwarding); null without IPv6."""
    closed: list[str]
    """Interfaces with IPv4 forwarding disabled although ip_forward is 1, excluding loopback; at most 50."""
    in_the_way: list[str]
    """The `closed` interfaces that guests need: their gateway's, the default route's, and all tunnels and bridges."""
    addresses: list[str]
    """Its IPv4 and IPv6 addresses, excluding loopback; at most 50."""
    guests4: list[str]
    """Names of the namespaces, other than the host's, that use this one as their IPv4 default gateway; at most 50."""
    guests6: list[str]
    """The same as `guests4` for IPv6."""


class ForwardingFacts(PartialFacts):
    """Namespaces that may be dropping packets because forwarding is disabled."""

    routers: dict[str, Router]
    """Routers by namespace id."""


GATHER = Gather((), awk=read_script(__name__, "gather.awk"))

SCRIPT = (
    FIND_IP
    + require_tools("grep")
    + REPORT_INACCESSIBLE
    + read_script(__name__, "read_settings.sh", ADDRESS_ROWS=ADDRESS_ROWS)
)

_SETTING = re.compile(r"ipv([46])/conf/([^/]{1,64})/forwarding:(\d{1,3})")
LINK_LOCAL = "169.254."
"""Calico and some clouds give every pod a gateway in this range, for which the host answers by proxy ARP."""
_NIC_KINDS = ("", "bond", "vlan", "wlan")
"""Types of interfaces that are, or stand in for, a NIC. Forwarding may be disabled on them on purpose."""


def parse(readings: Sequence[Reading], other_facts: JoinedFacts) -> ForwardingFacts:
    """Parse `in NAMESPACE` lines, each followed by addresses and settings. Raises ParseError."""
    require_evidence(other_facts, "netns")
    require_evidence(other_facts, "routes")
    text, inaccessible_netns = split_inaccessible(readings[-1].text)
    _pids, body = split_netns(text)
    if not body.strip() and not inaccessible_netns:
        return ForwardingFacts(routers={})
    labels = label_namespaces(other_facts)
    sections = split_by_namespace(body, "a namespace")
    # A namespace without output was deleted during the visit.
    return ForwardingFacts(
        routers={
            inode: _build_router(inode, lines, labels, other_facts)
            for inode, lines in sections.items()
            if lines.strip()
        },
        unseen=explain_inaccessible("the forwarding settings", inaccessible_netns, labels),
    )


def _build_router(inode: str, lines: str, labels: Mapping[str, str], other_facts: JoinedFacts) -> Router:
    interface_by_address, forwarding_by_interface = _parse_namespace(inode, lines)
    namespace_label = labels[inode]
    routes = other_facts.get("routes")
    links = other_facts.get("links")
    routes_by_netns = routes.namespaces if isinstance(routes, RoutesFacts) else {}
    guest_routes_by_label = {labels[other]: table for other, table in routes_by_netns.items() if other != inode}
    guest_routes_by_label.pop("host", None)  # the host is never a guest, even if a namespace has its gateway's address
    if namespace_label == "host" and isinstance(links, LinksFacts) and not any(map(_may_lead_to_guest, links.links)):
        guest_routes_by_label = {}  # anybody can name this host as the gateway of an isolated namespace
    ip_forward = forwarding_by_interface["4", "all"]
    non_forwarding_interfaces = [
        name
        for (family, name), enabled in forwarding_by_interface.items()
        if family == "4" and ip_forward and not enabled
    ]
    gateways = [
        route.gateway for table in guest_routes_by_label.values() for route in (*table.default4, *table.default6)
    ]
    needed_interfaces = {interface_by_address[gateway] for gateway in gateways if gateway in interface_by_address}
    if inode in routes_by_netns:
        needed_interfaces |= {route.interface for route in routes_by_netns[inode].default4}
    if namespace_label == "host" and isinstance(links, LinksFacts):
        needed_interfaces |= {link.name for link in links.links if link.kind not in _NIC_KINDS}
    gateway4_by_guest = {
        name: table.default4[0].gateway for name, table in guest_routes_by_label.items() if table.default4
    }
    gateway6_by_guest = {
        name: table.default6[0].gateway for name, table in guest_routes_by_label.items() if table.default6
    }
    guests4 = [
        name
        for name, gateway in gateway4_by_guest.items()
        if gateway in interface_by_address or (namespace_label == "host" and gateway.startswith(LINK_LOCAL))
    ]
    guests6 = [name for name, gateway in gateway6_by_guest.items() if gateway in interface_by_address]
    return Router(
        netns_label=namespace_label,
        forwards4=ip_forward,
        forwards6=forwarding_by_interface.get(("6", "all")),
        closed=sorted(non_forwarding_interfaces)[:MAX_LISTED],
        in_the_way=sorted(needed_interfaces.intersection(non_forwarding_interfaces))[:MAX_LISTED],
        addresses=[address for address, name in interface_by_address.items() if name != "lo"][:MAX_LISTED],
        guests4=sorted(guests4)[:MAX_LISTED],
        guests6=sorted(guests6)[:MAX_LISTED],
    )


def _may_lead_to_guest(link: Link) -> bool:
    """Whether it may be a veth or a bridge, which only root can add. The kernel reports no type for a veth."""
    return not link.physical and link.name != "lo" and link.kind in ("", "veth", "bridge", "openvswitch")


def _parse_namespace(inode: str, lines: str) -> tuple[dict[str, str], dict[tuple[str, str], bool]]:
    """Return the interface of each address, and whether packets are forwarded, by family and interface."""
    interface_by_address: dict[str, str] = {}
    forwarding_by_interface: dict[tuple[str, str], bool] = {}
    for line in filter(str.strip, lines.splitlines()):
        if setting := _SETTING.fullmatch(line):
            family, name, value = setting.groups()
            if name not in ("default", "lo"):
                forwarding_by_interface[family, sanitize_text(name, 64)] = value != "0"
        elif row := parse_address_row(line):
            interface, cidr = row
            address, _, _ = cidr.partition("/")
            interface_by_address[address] = sanitize_text(interface, 64)
        else:
            raise ParseError(f"expected an address or a setting, got {line[:60]!r}")
    if ("4", "all") not in forwarding_by_interface:
        raise ParseError(f"no ip_forward in namespace {inode}")
    return interface_by_address, forwarding_by_interface


PROBE = Probe(
    name="forwarding",
    question="Is forwarding disabled in a network namespace that others route through?",
    script=SCRIPT,
    parse=parse,
    facts=ForwardingFacts,
    scope=Scope.NETNS,
    sampling=Sampling.LAST,
    max_bytes=1_048_576,
    after=("netns", "routes", "links"),
    gather=GATHER,
)
