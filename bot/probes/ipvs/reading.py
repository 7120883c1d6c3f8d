"""Parses one reading of the `ipvs` probe: tables, connection counts, and results of test connections."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from bot.core.text import sanitize_text
from bot.core.visit.probe import ParseError
from bot.probes._text import parse_number, parse_process_lines, split_netns
from bot.probes.ipvs import tables as _ipvs

ServerKey = tuple[int, str, str]
"""Pid through which the namespace was read, service, real server."""


@dataclass(slots=True)
class IpvsReading:
    """One parsed reading. Keys are the pid through which a namespace was read, or `ServerKey`."""

    ids: Mapping[int, str]
    """Namespace id by pid."""

    services: list[tuple[int, _ipvs.VirtualServiceRow]] = field(default_factory=list)
    servers: dict[ServerKey, _ipvs.RealServerRow] = field(default_factory=dict)
    buckets: dict[int, int] = field(default_factory=dict)
    states: dict[ServerKey, dict[str, int]] = field(default_factory=dict)
    table_states: dict[int, dict[str, int]] = field(default_factory=dict)
    lasts: dict[ServerKey, int] = field(default_factory=dict)
    cut: set[int] = field(default_factory=set)
    """Tables of which only some connections were read."""
    totals: dict[int, int] = field(default_factory=dict)
    verdicts: dict[ServerKey, str] = field(default_factory=dict)
    owners: dict[int, str] = field(default_factory=dict)
    timeouts: dict[int, str] = field(default_factory=dict)
    sysctls: dict[int, dict[str, str]] = field(default_factory=dict)
    local: dict[int, list[str]] = field(default_factory=dict)
    excluded: dict[int, list[str]] = field(default_factory=dict)
    dialler: bool = True
    configs: dict[int, dict[int, dict[str, list[tuple[int, str]]]]] = field(default_factory=dict)
    """Numbered lines of keepalived's configuration by table, pid of keepalived and path."""


def parse_reading(text: str) -> IpvsReading:
    """Parse one reading. Raises ParseError."""
    ids, body = split_netns(text)
    rows, _, rest = body.partition("\n\n")
    look = IpvsReading(ids)
    name = ""
    for pid, _path, row in parse_process_lines(rows.strip("\n").splitlines()):
        if pid not in ids:
            raise ParseError(f"unexpected process {pid}")
        if (buckets := _ipvs.parse_table_size(row)) is not None:
            look.buckets[pid] = buckets
        elif row.startswith("  ->"):
            server = _ipvs.parse_real_server(row)
            if not name:
                raise ParseError(f"a real server without a service: {row[:60]!r}")
            look.servers[pid, name, str(server.at)] = server
        else:
            service = _ipvs.parse_virtual_service(row)
            name = service.name
            look.services.append((pid, service))
    for line in rest.splitlines():
        _parse_detail(look, line.split(" "), ids)
    return look


def _parse_detail(look: IpvsReading, words: list[str], ids: Mapping[int, str]) -> None:
    kind, rest = words[0], words[2:]
    if words == ["dialler", "none"]:
        look.dialler = False
        return
    if len(words) < 3 or kind not in _DETAILS:  # noqa: PLR2004 - kind, pid and at least one value
        raise ParseError(f"expected a kind, a pid and values, got {' '.join(words)[:60]!r}")
    pid = parse_number(words[1])
    if pid not in ids:
        raise ParseError(f"unexpected process {pid}")
    try:
        _DETAILS[kind](look, pid, rest)
    except (IndexError, ValueError):
        raise ParseError(f"expected {kind}, got {' '.join(words)[:60]!r}") from None


def _add_connections(look: IpvsReading, pid: int, rest: list[str]) -> None:
    protocol, vip, vport, dip, dport, state, many = rest
    if state != "NONE":  # the template of a persistent service is not a connection
        whole = look.table_states.setdefault(pid, {})
        name = sanitize_text(state, 20)
        whole[name] = whole.get(name, 0) + parse_number(many)
    if protocol not in _ipvs.PROTOCOLS:
        return
    service = f"{_ipvs.parse_address_columns(vip, vport)}/{_ipvs.PROTOCOLS[protocol]}"
    here = look.states.setdefault((pid, service, str(_ipvs.parse_address_columns(dip, dport))), {})
    here[state] = here.get(state, 0) + parse_number(many)


def _add_udp_lifetime(look: IpvsReading, pid: int, rest: list[str]) -> None:
    vip, vport, dip, dport, seconds = rest
    service = f"{_ipvs.parse_address_columns(vip, vport)}/udp"
    look.lasts[pid, service, str(_ipvs.parse_address_columns(dip, dport))] = parse_number(seconds)


def _add_test_result(look: IpvsReading, pid: int, rest: list[str]) -> None:
    vip, dip, said = rest
    look.verdicts[pid, f"{_ipvs.parse_socket_address(vip)}/tcp", str(_ipvs.parse_socket_address(dip))] = said


def _add_owner(look: IpvsReading, pid: int, rest: list[str]) -> None:
    # The first owner is kept: it was found by its own network device, which is the most reliable sign.
    look.owners.setdefault(pid, sanitize_text(" ".join(rest), 40))


def _add_sysctl(look: IpvsReading, pid: int, rest: list[str]) -> None:
    look.sysctls.setdefault(pid, {})[sanitize_text(rest[0], 60)] = sanitize_text(rest[1], 40)


def _add_config_file(look: IpvsReading, pid: int, rest: list[str]) -> None:
    files, path = look.configs.setdefault(pid, {}).setdefault(parse_number(rest[0]), {}), " ".join(rest[1:])
    files.pop(path, None)  # a file that is included twice must be the last key again
    files[path] = []


def _add_config_line(look: IpvsReading, pid: int, rest: list[str]) -> None:
    files = look.configs.get(pid, {}).get(parse_number(rest[0]))
    if not files:
        raise ParseError("a configuration line without a file")
    next(reversed(files.values())).append((parse_number(rest[1]), " ".join(rest[2:])))


_DETAILS = {
    "file": _add_config_file,
    "line": _add_config_line,
    "conn": _add_connections,
    "lasts": _add_udp_lifetime,
    "cut": lambda look, pid, _rest: look.cut.add(pid),
    "total": lambda look, pid, rest: look.totals.__setitem__(pid, _ipvs.parse_connection_total(rest)),
    "owner": _add_owner,
    "timeout": lambda look, pid, rest: look.timeouts.__setitem__(pid, " ".join(rest)),
    "sysctl": _add_sysctl,
    "local": lambda look, pid, rest: look.local.setdefault(pid, []).append(rest[0]),
    "excluded": lambda look, pid, rest: look.excluded.setdefault(pid, []).append(rest[0]),
    "connect": _add_test_result,
}
