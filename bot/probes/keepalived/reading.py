"""Parses one reading of the `keepalived` probe."""

import ipaddress
import re
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field

from bot.core.visit.probe import ParseError
from bot.probes._text import parse_address_row, parse_number, parse_process_lines, parse_process_stat, parse_start_time


@dataclass(slots=True)
class NamespaceAddresses:
    """Addresses of a namespace, indexed once for all its routers."""

    bare: set[str] = field(default_factory=set)
    """Addresses without prefix length, each also as ADDRESS%INTERFACE."""
    networks: dict[str, Counter[str]] = field(default_factory=dict)
    """Number of addresses in each network, by interface."""
    network_of: dict[tuple[str, str], list[str]] = field(default_factory=dict)
    """Networks by interface and address without prefix length."""

    @staticmethod
    def of(rows: Iterable[tuple[str, str]]) -> "NamespaceAddresses":
        found = NamespaceAddresses()
        for interface, address in rows:
            bare = address.partition("/")[0]
            found.bare |= {bare, f"{bare}%{interface}"}
            there = found.networks.setdefault(interface, Counter())
            if (network := _find_network(address)) and (network in there or len(there) < _MOST_NETWORKS):
                there[network] += 1
                found.network_of.setdefault((interface, bare), []).append(network)
        return found


_MOST_NETWORKS = 64


@dataclass(slots=True)
class KeepalivedReading:
    """One parsed reading."""

    stats: dict[int, tuple[str, list[str]]] = field(default_factory=dict)
    runs: dict[int, int] = field(default_factory=dict)
    waits: dict[int, int] = field(default_factory=dict)
    switches: dict[int, int] = field(default_factory=dict)
    groups: dict[int, list[str]] = field(default_factory=dict)
    spaces: dict[int, str] = field(default_factory=dict)
    holders: dict[str, int] = field(default_factory=dict)
    drops: dict[int, int] = field(default_factory=dict)
    """Packets dropped at the VRRP sockets of each process, by pid."""
    raw: dict[str, int] = field(default_factory=dict)
    """Packets dropped by inode of the VRRP socket."""
    multicast: dict[int, dict[str, int]] = field(default_factory=dict)
    groups_joined: dict[int, set[str]] = field(default_factory=dict)
    """Interfaces that joined VRRP's IPv4 multicast group, by pid."""
    addresses: dict[str, NamespaceAddresses] = field(default_factory=dict)
    """Addresses by namespace id."""
    cpu: list[int] = field(default_factory=list)
    pressure: int = 0
    throttled: int = 0
    frozen: bool = False
    """Like `throttled`, this is for all processes. Only the probes of earlier releases do not name the process."""
    files: dict[int, dict[str, str]] = field(default_factory=dict)
    main: dict[int, str] = field(default_factory=dict)
    no_realtime: set[int] = field(default_factory=set)
    """Processes whose cgroup has no real-time budget."""
    groups_joined6: dict[int, set[str]] = field(default_factory=dict)
    uids: dict[int, int] = field(default_factory=dict)
    throttled_by_pid: dict[int, int] = field(default_factory=dict)
    frozen_pids: set[int] = field(default_factory=set)
    has_other_speaker: bool = False
    """Whether the host has a VRRP socket although no process is named keepalived."""


_UID = re.compile(r"Uid:\s+([0-9]{1,10})")
_HEAD = re.compile(r"-- (process|net|host|links|addresses|file)(?: (\d{1,20}|self))?(?: (/.*))?")


def parse_reading(text: str) -> KeepalivedReading:
    look = KeepalivedReading()
    part, at = "", ("", "")
    lines: list[str] = []
    for line in [*text.splitlines(), "-- host"]:
        if not line.startswith("-- "):
            lines.append(line)
            continue
        _parse_section(look, part, at, lines)
        head = _HEAD.fullmatch(line)
        if head is None:
            raise ParseError(f"expected a section header, got {line[:60]!r}")
        part, at, lines = head[1], (head[2] or "", head[3] or ""), []
    if not part or not look.cpu:
        raise ParseError(f"expected processes and the host's CPU times, got {text[:60]!r}")
    for inode, drops in look.raw.items():
        if holder := look.holders.get(inode):
            look.drops[holder] = look.drops.get(holder, 0) + drops
    return look


def _parse_section(look: KeepalivedReading, part: str, at: tuple[str, str], lines: Sequence[str]) -> None:
    match part:
        case "process":
            _parse_processes(look, lines)
        case "net":
            _parse_network_files(look, lines)
        case "host":
            _parse_host_state(look, lines)
        case "links":
            _parse_links(look, lines)
        case "addresses":
            look.addresses[at[0]] = NamespaceAddresses.of(row for line in lines if (row := parse_address_row(line)))
        case "file":
            pid = parse_number(at[0])
            look.main.setdefault(pid, at[1])
            look.files.setdefault(pid, {})[at[1]] = "\n".join(lines)
        case _ if any(line.strip() for line in lines):
            raise ParseError(f"expected a section header, got {lines[0][:60]!r}")


def _parse_processes(look: KeepalivedReading, lines: Sequence[str]) -> None:
    for pid, file, text in parse_process_lines(line for line in lines if line):
        match file:
            case "stat":
                _, command, fields = parse_process_stat(text)
                parse_start_time(fields)
                look.stats[pid] = command, fields
            case "schedstat":
                words = text.split()
                if len(words) == 3:  # noqa: PLR2004 - time, run delay, slices
                    look.waits[pid], look.runs[pid] = parse_number(words[1]), parse_number(words[2])
            case "status" if text.startswith(("voluntary", "nonvoluntary")):
                look.switches[pid] = look.switches.get(pid, 0) + parse_number(text.split()[-1])
            case "status" if uid := _UID.match(text):
                look.uids[pid] = int(uid[1])
            case "cgroup":
                look.groups.setdefault(pid, []).append(text)


def _parse_network_files(look: KeepalivedReading, lines: Sequence[str]) -> None:
    headers: dict[int, list[str]] = {}
    interface: dict[tuple[int, str], str] = {}
    for pid, file, text in parse_process_lines(line for line in lines if line):
        words = text.split()
        match file:
            case "net/netstat" if pid not in headers:
                headers[pid] = words
            case "net/netstat" if len(words) == len(headers[pid]):
                values = zip(headers[pid][1:], words[1:], strict=True)
                look.multicast[pid] = {name: parse_number(value) for name, value in values if "McastPkts" in name}
            case "net/snmp6" if len(words) > 1:
                look.multicast.setdefault(pid, {})[words[0]] = parse_number(words[1])
            case "net/igmp6" if words[2:3] == ["ff020000000000000000000000000012"]:
                look.groups_joined6.setdefault(pid, set()).add(words[1])
            case "net/raw" | "net/raw6" if len(words) > 12:  # noqa: PLR2004 - sl … inode ref pointer drops
                look.raw[words[9]] = parse_number(words[12])
            case "net/igmp" if text[:1].isdigit() and len(words) > 1:
                interface[pid, file] = words[1]
            case "net/igmp" if words and words[0] == "120000E0" and (pid, file) in interface:
                look.groups_joined.setdefault(pid, set()).add(interface[pid, file])


def _parse_host_state(look: KeepalivedReading, lines: Sequence[str]) -> None:
    for line in lines:
        words = line.split()
        match words:
            case ["cpu", *times]:
                look.cpu = [parse_number(word) for word in times]
            case ["some", *_, total] if total.startswith("total="):
                look.pressure = parse_number(total.removeprefix("total="))
            case ["nr_throttled", count]:
                look.throttled += parse_number(count)
            case ["frozen", "1"] | ["FROZEN"]:
                look.frozen = True
            case ["nr_throttled", count, pid]:
                look.throttled_by_pid[parse_number(pid)] = parse_number(count)
            case ["frozen", "1", pid] | ["FROZEN", pid]:
                look.frozen_pids.add(parse_number(pid))
            case ["vrrp-socket"]:
                look.has_other_speaker = True
            case ["no-realtime", *pids]:
                look.no_realtime.update(map(parse_number, pids))


def _parse_links(look: KeepalivedReading, lines: Sequence[str]) -> None:
    for line in lines:
        match line.split():
            case ["holds", pid, inode]:
                look.holders.setdefault(inode, parse_number(pid))
            case [pid, inode]:
                look.spaces[parse_number(pid)] = str(parse_number(inode))


def _find_network(address: str) -> str:
    """Return the network of an address. A link-local or single-address one proves no shared link, so it is ""."""
    network = ipaddress.ip_interface(address).network
    return "" if network.is_link_local or network.prefixlen == network.max_prefixlen else str(network)


POLICIES = ("other", "fifo", "rr", "batch", "", "idle", "deadline", "ext")
"""Scheduling policies by their number in the kernel; 4 is unused."""


def parse_scheduling_policy(fields: Sequence[str]) -> str:
    """Return the name of field 41 of /proc/PID/stat, given the fields after the command; empty when it is missing."""
    if len(fields) <= 38:  # noqa: PLR2004 - field 41 is the 39th from there
        return ""
    known = parse_number(fields[38])
    return (POLICIES[known] if 0 <= known < len(POLICIES) else "") or f"policy {known}"


def parse_realtime_priority(fields: Sequence[str]) -> int:
    """Return field 40 of /proc/PID/stat; 0 when it is missing."""
    return parse_number(fields[37]) if len(fields) > 37 else 0  # noqa: PLR2004
