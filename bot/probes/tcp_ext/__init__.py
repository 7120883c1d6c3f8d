"""Reads how the counters in /proc/net/netstat, snmp and snmp6 change in each namespace during the visit.

TCP counters cover both address families and keep the kernel's names. The others are prefixed, as in nstat.
"""

import re
from collections.abc import Mapping, Sequence
from typing import Any, ClassVar, Self

from bot.core.visit.counters import CounterFacts, Increase, Totals, subtract_counter
from bot.core.visit.probe import Cost, Facts, Gather, JoinedFacts, ParseError, Probe, Reading, Sampling, Scope
from bot.core.visit.scripts import read_script
from bot.core.visit.units import PerSecond, Seconds
from bot.probes._shared.text import (
    elapsed_seconds,
    get_namespace_id,
    keep_complete,
    parse_number_row,
    require_evidence,
    require_keys,
    split_idle,
    split_netns,
)

_GAUGES = frozenset({"RtoAlgorithm", "RtoMin", "RtoMax", "MaxConn", "CurrEstab", "IpForwarding", "IpDefaultTTL"})
_PREFIXED_GROUPS = ("Ip", "Icmp", "Udp")
IPV6_COUNTERS = (
    "Ip6InReceives", "Ip6OutRequests", "Ip6InNoRoutes", "Ip6OutNoRoutes", "Ip6InAddrErrors", "Ip6InTooBigErrors",
    "Ip6OutDiscards", "Ip6ReasmReqds", "Ip6ReasmFails", "Ip6ReasmTimeout", "Ip6FragFails", "Ip6OutForwDatagrams",
    "Icmp6InPktTooBigs", "Icmp6OutPktTooBigs", "Icmp6InDestUnreachs",
    "Udp6InDatagrams", "Udp6NoPorts", "Udp6InErrors", "Udp6RcvbufErrors", "Udp6SndbufErrors", "Udp6MemErrors",
    "Udp6OutDatagrams", "Udp6InCsumErrors",
)  # fmt: skip
"""The counters that are read from snmp6, which has about a hundred."""


class Counters(Facts):
    """Counters of one namespace by name: ListenOverflows, IpOutNoRoutes, UdpRcvbufErrors, Ip6ReasmFails, …"""

    value: dict[str, int]
    """Totals since the namespace was created, from the groups Tcp, TcpExt, IpExt, Ip, Icmp and Udp, and the most
    important ones of Ip6, Icmp6 and Udp6. CurrEstab and the Rto limits are current values, not totals."""
    delta: dict[str, int]
    """Increase of each counter during the visit. Counters that were reset are left out."""
    rate: PerSecond[dict[str, float]]
    """Increase per second, by the host's clock."""

    def restate(self, increase: Increase, item: str) -> Self:
        return self.model_copy(update={"delta": increase.items[item], "rate": increase.compute_rates(item)})


class TcpExtFacts(CounterFacts):
    """Protocol counters by namespace."""

    seconds: Seconds[float]
    """Seconds between the first and the last reading, by the host's clock."""
    namespaces: dict[str, Counters]
    """Counters by namespace id. A namespace that did not exist for the whole visit is left out."""

    fixed_counters: ClassVar[bool] = True
    """A kernel has the same protocol counters in every namespace until it reboots."""

    def list_totals(self) -> Totals:
        return {
            inode: {name: value for name, value in counters.value.items() if name not in _GAUGES}
            for inode, counters in self.namespaces.items()
        }

    def with_increase(self, increase: Increase) -> Self:
        namespaces = {inode: self.namespaces[inode].restate(increase, inode) for inode in increase.items}
        return self.model_copy(update={"seconds": increase.seconds, "namespaces": namespaces})


GATHER = Gather((), awk=read_script(__name__, "gather.awk", TCP_EXT_IPV6_COUNTERS=" ".join(IPV6_COUNTERS)))


def parse(readings: Sequence[Reading], other_facts: JoinedFacts) -> TcpExtFacts:
    """Compare the last reading with the first. Raises ParseError."""
    require_evidence(other_facts, "netns")
    first = readings[0]
    last = readings[-1]
    seconds = elapsed_seconds(readings)
    headers: dict[str, tuple[str, ...]] = {}
    text, idle_netns = split_idle(last.text)
    first_counters = _parse_rows(first.text, headers)
    last_counters = _parse_rows(text, headers)
    last_counters |= {inode: first_counters[inode] for inode in idle_netns if inode in first_counters}
    return TcpExtFacts(
        seconds=round(seconds, 2),
        namespaces={
            inode: compare_counters(first_counters[inode], last_counters[inode], seconds)
            for inode in last_counters
            if inode in first_counters
        },
    )


def compare_counters(before: Mapping[str, int], after: Mapping[str, int], seconds: float) -> Counters:
    return Counters(**measure_growth(before, after, seconds))


def measure_growth(before: Mapping[str, int], after: Mapping[str, int], seconds: float) -> dict[str, Any]:
    """Return each counter's value, increase and rate. One that fell was reset, unless it wrapped at 32 bits."""
    delta = {}
    for name, value in after.items():
        if name not in before or name in _GAUGES:
            continue
        increase = subtract_counter(value, before[name])
        if increase is not None:
            delta[name] = increase
    rate = {name: round(increase / seconds, 3) if increase else 0.0 for name, increase in delta.items()}
    return {"value": dict(after), "delta": delta, "rate": rate}


_LINE = re.compile(r"^(?:/proc/(\d{1,10})/[\w/.-]{1,60}:)?(\w{0,20}:)(.*)$", re.MULTILINE)
"""A header with a group's counter names, or a row with their values in the namespace of a process."""


def _parse_rows(text: str, headers: dict[str, tuple[str, ...]]) -> dict[str, dict[str, int]]:
    """Return the counters of each namespace. `headers` are those that were printed so far, by group."""
    netns_by_pid, body = split_netns(text)
    lines = _LINE.findall(body)
    raw_lines = body.splitlines()
    if len(lines) != len(raw_lines):
        invalid_line = next(line for line in raw_lines if not _LINE.fullmatch(line))
        raise ParseError(f"expected counters, got {invalid_line[:60]!r}")
    by_namespace: dict[str, dict[str, int]] = {}
    for pid, group, row in lines:
        if not pid:
            headers[group] = _parse_header(row, group)
            continue
        names = headers.get(group, ())
        if group not in headers or row.count(" ") != len(names):
            raise ParseError(f"{group} {len(row.split())} values for {len(names)} columns")
        counters = by_namespace.setdefault(get_namespace_id(netns_by_pid, int(pid)), {})
        counters.update(zip(names, parse_number_row(row[1:]), strict=True))
    if not by_namespace:
        raise ParseError("no counters")
    return keep_complete(by_namespace, _require_counters)


def _parse_header(row: str, group: str) -> tuple[str, ...]:
    group_name = group.removesuffix(":")
    prefix = group_name if group_name in _PREFIXED_GROUPS else ""
    return tuple(prefix + name for name in row.split())


def _require_counters(counters: Mapping[str, int]) -> None:
    require_keys(counters, "ListenOverflows", "ListenDrops", "PassiveOpens", "CurrEstab")


PROBE = Probe(
    name="tcp_ext",
    question="How do the TCP, IP, ICMP and UDP counters of each network namespace change?",
    script="",
    parse=parse,
    facts=TcpExtFacts,
    scope=Scope.NETNS,
    sampling=Sampling.COUNTER,
    cost=Cost.MODERATE,
    max_bytes=4_194_304,
    after=("netns",),
    gather=GATHER,
)
