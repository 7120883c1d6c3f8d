"""Parses IPVS rows in hexadecimal (/proc/net/ip_vs) or decimal (`ipvsadm -Ln`), but not with host names."""

import ipaddress
import re
from dataclasses import dataclass
from functools import lru_cache

from bot.core.visit.probe import ParseError
from bot.probes._shared.text import format_socket, parse_number

FORWARDING_METHODS = ("Masq", "Route", "Tunnel", "Local", "FullNat")
PROTOCOLS = {"TCP": "tcp", "UDP": "udp", "SCTP": "sctp"}

_HEX_ENDPOINT4 = re.compile(r"([0-9A-F]{8}):([0-9A-F]{4})")
_HEX_ENDPOINT6 = re.compile(r"\[((?:[0-9a-f]{4}:){7}[0-9a-f]{4})\]:([0-9A-F]{4})")
_DECIMAL_ENDPOINT = re.compile(r"(?:\[([0-9a-f:.]{2,45})\]|([0-9.]{7,15})):([0-9]{1,5})")
_TIMEOUT = re.compile(r"Timeout \(tcp tcpfin udp\): (\d{1,9}) (\d{1,9}) (\d{1,9})")
_TABLE_SIZE_LINE = re.compile(r"IP Virtual Server version [\d.]{1,12} \(size=(\d{1,12})\)")


@dataclass(frozen=True, slots=True)
class SocketAddress:
    """An address and port, in the notation of `ipvsadm -n`."""

    address: str
    port: int

    def __str__(self) -> str:
        return format_socket(self.address, self.port)


@dataclass(frozen=True, slots=True)
class VirtualServiceRow:
    """A virtual service, defined by address and port, or by firewall mark (`endpoint` is then None)."""

    protocol: str
    endpoint: SocketAddress | None
    mark: int
    scheduler: str
    flags: str

    @property
    def name(self) -> str:
        """Name as in the inventory: "10.9.0.1:80/tcp", or "mark 8"."""
        return f"{self.endpoint}/{self.protocol}" if self.endpoint else f"mark {self.mark}"


@dataclass(frozen=True, slots=True)
class RealServerRow:
    """A real server. Connections not in ESTABLISHED count as inactive on old kernels."""

    endpoint: SocketAddress
    forward: str
    weight: int
    active: int
    inactive: int


def _parse_address(text: str) -> str:
    try:
        return str(ipaddress.ip_address(text))
    except ValueError:
        raise ParseError(f"expected an address, got {text[:45]!r}") from None


@lru_cache(maxsize=65_536)  # the same few endpoints appear in many rows
def parse_socket_address(text: str) -> SocketAddress:
    """Parse `0A090001:18EB` or `[fd00:…]:0050` (hexadecimal), `10.9.0.1:6379` or `[fd00::1]:80`. Raises ParseError."""
    if match := _HEX_ENDPOINT4.fullmatch(text):
        return SocketAddress(".".join(map(str, bytes.fromhex(match[1]))), int(match[2], 16))
    if match := _HEX_ENDPOINT6.fullmatch(text):
        return SocketAddress(_parse_address(match[1]), int(match[2], 16))
    match = _DECIMAL_ENDPOINT.fullmatch(text)
    if match is None or int(match[3]) > 65535:  # noqa: PLR2004 - the last port
        raise ParseError(f"expected a numeric address and port, got {text[:60]!r}")
    ipv6_address, ipv4_address, port = match.groups()
    return SocketAddress(_parse_address(ipv6_address or ipv4_address), int(port))


def parse_address_columns(address: str, port: str) -> SocketAddress:
    """Parse an address and a port column of /proc/net/ip_vs_conn. Raises ParseError."""
    return parse_socket_address(format_socket(address, port))


def parse_virtual_service(line: str) -> VirtualServiceRow:
    """Parse a service row: `TCP 0A090001:18EB rr persistent 30000 FFFFFFFF`, `FWM 00000008 rr`. Raises ParseError."""
    words = line.split()
    if len(words) < 3 or words[0] not in (*PROTOCOLS, "FWM"):  # noqa: PLR2004 - protocol, address, scheduler
        raise ParseError(f"expected a virtual service, got {line[:60]!r}")
    protocol, target, scheduler, *flags = words
    endpoint = None if protocol == "FWM" else parse_socket_address(target)
    mark = 0
    if endpoint is None:
        # /proc prints eight hexadecimal digits, ipvsadm a plain number
        if re.fullmatch(r"[0-9A-F]{8}", target):
            mark = int(target, 16)
        else:
            mark = parse_number(target)
    return VirtualServiceRow(PROTOCOLS.get(protocol, "any"), endpoint, mark, scheduler, " ".join(flags)[:80])


def parse_real_server(line: str) -> RealServerRow:
    """Parse a server row: ` -> 0A000202:0050 Masq 1 0 0`. Raises ParseError."""
    words = line.split()
    if len(words) < 6 or words[0] != "->" or words[2] not in FORWARDING_METHODS:  # noqa: PLR2004 - its columns
        raise ParseError(f"expected a real server, got {line[:60]!r}")
    _, endpoint, forward, weight, active, inactive, *_ = words
    return RealServerRow(
        parse_socket_address(endpoint), forward, parse_number(weight), parse_number(active), parse_number(inactive)
    )


def parse_table_size(line: str) -> int | None:
    """Return the number of hash buckets if this is the title line, otherwise None."""
    match = _TABLE_SIZE_LINE.match(line)
    return int(match[1]) if match else None


def parse_timeouts(text: str) -> tuple[int, int, int]:
    """Parse `Timeout (tcp tcpfin udp): 900 120 300`. Raises ParseError with the text found instead."""
    match = _TIMEOUT.search(text[:2000])
    if match is None:
        raise ParseError(f"expected IPVS timeouts, got {text.strip()[:80]!r}")
    return int(match[1]), int(match[2]), int(match[3])


def parse_connection_total(words: list[str]) -> int:
    """Return the first number of /proc/net/ip_vs_stats: all connections since the table was created."""
    if not words or not all(re.fullmatch(r"[0-9A-F]{1,16}", word) for word in words):
        raise ParseError(f"expected hexadecimal totals, got {' '.join(words)[:60]!r}")
    return int(words[0], 16)
