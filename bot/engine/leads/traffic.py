"""Finds leads in what a diagnosis reads anyway: counters, the firewall, routes and DNS servers."""

import re
from collections.abc import Iterator, Mapping
from ipaddress import ip_network

from bot.core.report.leads import Lead, LeadKind, Relevance, build_lead
from bot.core.report.show_request import ShowRequest
from bot.core.text import format_count, format_first_names
from bot.core.visit.snapshot import Snapshot
from bot.probes.kernel_tables import KernelTablesFacts
from bot.probes.links import LinksFacts
from bot.probes.net_config import NetConfigFacts
from bot.probes.netns import NetnsFacts
from bot.probes.packet_filter import Denial, PacketFilterFacts
from bot.probes.qdisc import QdiscFacts
from bot.probes.resolver import ResolverFacts
from bot.probes.tcp_ext import TcpExtFacts

_RARE_COUNTERS = (
    "ListenOverflows", "ListenDrops", "TCPReqQFullDrop", "TCPBacklogDrop", "TCPRcvQDrop", "TCPZeroWindowDrop",
    "TCPOFODrop", "TCPAbortOnMemory", "TCPTimeWaitOverflow", "TCPMinTTLDrop", "TCPMD5NotFound", "TCPMD5Unexpected",
    "TCPMD5Failure", "PAWSActive", "PAWSPassive", "InCsumErrors", "IPReversePathFilter", "ArpFilter", "InNoRoutes",
    "IpInHdrErrors", "IpInDiscards", "IpOutDiscards", "IpOutNoRoutes", "IpReasmFails", "IpFragFails", "IcmpInTimeExcds",
    "Ip6InTooBigErrors", "Ip6ReasmFails", "Ip6FragFails", "UdpRcvbufErrors", "UdpSndbufErrors", "UdpInCsumErrors",
    "UdpMemErrors", "Udp6RcvbufErrors", "Udp6SndbufErrors", "Udp6InCsumErrors",
    "rx_errors", "rx_missed_errors", "tx_errors", "tx_dropped", "drop", "early_drop", "insert_failed",
)  # fmt: skip
"""Counters of protocols, interfaces and conntrack that do not rise on a healthy server."""
_COMMON_COUNTERS = (
    "TCPAbortOnTimeout", "TCPSYNChallenge", "PAWSEstab", "IpInAddrErrors", "IcmpInRedirects", "UdpNoPorts",
    "Ip6InNoRoutes", "rx_dropped", "invalid",
)  # fmt: skip
"""Scanners, broadcasts and clients that vanish raise these too."""
_TOPIC_BY_COUNTER = {
    "Listen": ("queues", ""),
    "ReversePathFilter": ("sysctls", "rp_filter"),
    "ArpFilter": ("sysctls", "arp_filter"),
    "NoRoutes": ("routes", ""),
    "Icmp": ("routes", ""),
    "Frag": ("interfaces", ""),
    "TooBig": ("interfaces", ""),
    "Reasm": ("interfaces", ""),
    "AddrErrors": ("interfaces", ""),
    "Udp": ("connections", "udp"),
}
"""By a part of the counter's name."""
_DROPPING_QDISCS = ("tbf", "htb", "cake", "fq_codel")
"""These drop packets on purpose, to slow a sender down."""


def find_counter_leads(snapshot: Snapshot) -> Iterator[Lead]:
    host = snapshot.host
    labels = _label_namespaces(snapshot)
    protocols = snapshot.facts("tcp_ext")
    if isinstance(protocols, TcpExtFacts):
        for netns, counters in protocols.namespaces.items():
            show = ShowRequest(host, *_choose_topic(counters.delta), netns=labels.get(netns, netns))
            yield from _report_increase("Protocol", counters.delta, protocols.seconds, show)
    links = snapshot.facts("links")
    if isinstance(links, LinksFacts):
        for link in links.links:
            yield from _report_increase(
                link.name, link.delta, links.seconds, ShowRequest(host, "interfaces", link.name)
            )
    tables = snapshot.facts("kernel_tables")
    if isinstance(tables, KernelTablesFacts):
        for netns, table in tables.conntrack.items():
            show = ShowRequest(host, "conntrack", netns=labels.get(netns, netns))
            yield from _report_increase("conntrack", table.delta, tables.seconds, show)
    qdiscs = snapshot.facts("qdisc")
    if isinstance(qdiscs, QdiscFacts):
        for queue in qdiscs.queues:
            if queue.drops:
                relevance = Relevance.LOW if queue.kind in _DROPPING_QDISCS else Relevance.MEDIUM
                text = (
                    f"The {queue.kind} qdisc of {queue.device} dropped {_format_packets(queue.drops, qdiscs.seconds)}"
                )
                show = ShowRequest(host, "interfaces", queue.device, labels.get(queue.netns, queue.netns))
                yield build_lead(LeadKind.COUNTER, text, show, relevance)


def _choose_topic(deltas: Mapping[str, int]) -> tuple[str, str]:
    """The topic and the filter for the state behind the first counter that a lead names."""
    name = next((name for name in (*_RARE_COUNTERS, *_COMMON_COUNTERS) if deltas.get(name)), "")
    return next((topic for part, topic in _TOPIC_BY_COUNTER.items() if part in name), ("connections", ""))


def _report_increase(subject: str, deltas: Mapping[str, int], seconds: float, show: ShowRequest) -> Iterator[Lead]:
    for names, relevance in ((_RARE_COUNTERS, Relevance.MEDIUM), (_COMMON_COUNTERS, Relevance.LOW)):
        if increases := [f"{name} +{deltas[name]:,}" for name in names if deltas.get(name)]:
            text = f"{subject} counters are rising: {format_first_names(increases, 4)} in {_format_period(seconds)}"
            yield build_lead(LeadKind.COUNTER, text, show, relevance)
            return


def find_firewall_leads(snapshot: Snapshot) -> Iterator[Lead]:
    facts = snapshot.facts("packet_filter")
    if isinstance(facts, PacketFilterFacts):
        for denial in facts.denials:
            if denial.packets:
                verb = "rejected" if denial.rejects else "dropped"
                packets = _format_packets(denial.packets, facts.seconds)
                text = f"{denial.tool} {verb} {packets} in {denial.table} {denial.chain}: {denial.rule}"
                show = ShowRequest(snapshot.host, "firewall", denial.chain)
                yield build_lead(LeadKind.FIREWALL, text, show, _rate_denial(denial))
    yield from _find_mixed_backends(snapshot)


def _rate_denial(denial: Denial) -> Relevance:
    """Every exposed server denies unsolicited packets with its default rule, and bans public addresses."""
    is_unsolicited = denial.hooks == ["input"] and not (denial.ports or denial.client)
    return Relevance.LOW if is_unsolicited else Relevance.MEDIUM


def _find_mixed_backends(snapshot: Snapshot) -> Iterator[Lead]:
    """A packet must pass both backends, but `iptables -L` lists only one."""
    parts = _get_host_config(snapshot)
    if not (parts.get("firewall nft") or parts.get("firewall iptables-nft")):
        return
    for tool in ("iptables", "ip6tables"):
        chains = parts.get(f"firewall {tool}", {})
        if names := [name for name, rules in chains.items() if re.search(r"(?:-j|policy) (?:DROP|REJECT)\b", rules)]:
            text = (
                f"{tool}-legacy has DROP or REJECT rules in {format_first_names(names, 3)}, "
                "which apply in addition to the nftables rules"
            )
            yield build_lead(LeadKind.FIREWALL, text, ShowRequest(snapshot.host, "firewall"), Relevance.HIGH)


def find_subnet_leads(snapshot: Snapshot) -> Iterator[Lead]:
    """The kernel adds a route for each address, but some CNI plugins delete it on purpose."""
    parts = _get_host_config(snapshot)
    for family in ("ipv4", "ipv6"):
        if (routes := parts.get(f"{family} route")) is None:
            continue
        destinations = {key.partition(" ")[0] for key in routes}
        for address, device in parts.get(f"{family} address", {}).items():
            interface = device.removeprefix("dev ")
            subnet = _find_subnet(address)
            is_up = interface != "lo" and parts.get("link", {}).get(f"{interface} state") == "up"
            if subnet and is_up and subnet not in destinations:
                text = f"{interface} has the address {address}, but there is no route for {subnet}"
                yield build_lead(LeadKind.ROUTE, text, ShowRequest(snapshot.host, "routes", subnet), Relevance.LOW)


def _find_subnet(address: str) -> str | None:
    """None for a single address, or one with a peer."""
    try:
        network = ip_network(address, strict=False)
    except ValueError:
        return None
    return str(network) if network.num_addresses > 1 else None


def find_resolver_leads(snapshot: Snapshot) -> Iterator[Lead]:
    facts = snapshot.facts("resolver")
    if not isinstance(facts, ResolverFacts) or facts.unnamed:
        return
    for server in facts.servers:
        if server.asked and not server.answered:
            text = f"DNS server {server.address} (nameserver in /etc/resolv.conf) did not answer a test query"
            yield build_lead(LeadKind.DNS, text, ShowRequest(snapshot.host, "dns"), Relevance.LOW)


def _get_host_config(snapshot: Snapshot) -> Mapping[str, Mapping[str, str]]:
    facts = snapshot.facts("net_config")
    host_netns = next((netns for netns, label in _label_namespaces(snapshot).items() if not label), "")
    return facts.namespaces.get(host_netns, {}) if isinstance(facts, NetConfigFacts) else {}


def _label_namespaces(snapshot: Snapshot) -> Mapping[str, str]:
    """The labels by namespace id, with "" for the host's own."""
    facts = snapshot.facts("netns")
    namespaces = facts.namespaces if isinstance(facts, NetnsFacts) else {}
    return {netns: "" if namespace.host else namespace.label for netns, namespace in namespaces.items()}


def _format_packets(count: int, seconds: float) -> str:
    return f"{format_count(count, 'packet')} in {_format_period(seconds)}"


def _format_period(seconds: float) -> str:
    return f"{max(round(seconds), 1)} s"
