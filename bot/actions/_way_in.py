"""Keeps every action from cutting netdiag's own way into the host, and that of its administrators.

One list says which programs and services are never ended, restarted or reloaded, why, and what to do by hand. What the
visit itself came through (`UnitsFacts.way_in`) is protected too, whatever its name.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from fnmatch import fnmatchcase

from bot.actions._common import describe_place, require_facts
from bot.core.change.action import Refused
from bot.core.change.change import Argv, HostCheck
from bot.core.visit.snapshot import Snapshot
from bot.probes._way_in import SSH_SERVERS, WayIn
from bot.probes.units import UnitsFacts

SSH_PORT = 22


@dataclass(frozen=True, slots=True)
class Vital:
    """Programs (comm) and services (globs, without ".service") that are left to people, with the reason."""

    programs: tuple[str, ...]
    services: tuple[str, ...]
    why: str
    by_hand: str


WAY_IN = Vital(
    (*SSH_SERVERS, "sudo", "login", "agetty"),
    ("ssh", "sshd", "ssh@*", "sshd@*", "sshd-*", "dropbear*", "tinysshd*", "teleport"),
    "people and netdiag log in through it",
    "keep a second session open, check the configuration (`sshd -t`), then do it yourself",
)
VITAL: tuple[Vital, ...] = (
    WAY_IN,
    Vital(
        ("NetworkManager", "systemd-network", "systemd-udevd", "dhclient", "dhcpcd", "wpa_supplicant", "keepalived"),
        (
            "NetworkManager", "network-manager", "systemd-networkd", "systemd-udevd", "networking", "network",
            "netplan*", "ifup@*", "net.*", "wicked*", "connman", "dhclient*", "dhcpcd*", "wpa_supplicant*",
            "keepalived", "openvswitch*", "ovs-*", "frr", "bird*",
        ),
        "the host's addresses and routes depend on it",
        "do it from the console, or with a second way into the host",
    ),
    Vital(
        ("firewalld",),
        ("firewalld", "ufw", "nftables", "iptables", "ip6tables", "netfilter-persistent", "shorewall*", "ipsec",
         "strongswan*"),
        "it decides which connections reach the host",
        "do it from the console, or schedule a command that undoes it first",
    ),
    Vital(
        ("systemd", "init", "dbus-daemon", "dbus-broker", "systemd-logind", "systemd-journal", "systemd-resolve",
         "sssd", "nslcd", "winbindd"),
        ("dbus", "dbus-*", "messagebus", "systemd-logind", "systemd-journald", "systemd-resolved", "elogind", "user@*",
         "polkit", "sssd*", "nslcd", "winbind"),
        "logins and other services depend on it",
        "restart the host in a maintenance window instead",
    ),
    Vital(
        ("containerd", "containerd-shim", "dockerd", "crio", "conmon", "kubelet", "kube-proxy", "pause", "catatonit"),
        ("docker", "containerd", "crio", "cri-o", "kubelet", "kube-proxy", "k3s*", "rke2*", "snap.docker*"),
        "the containers of this host and their networks depend on it",
        "move the containers to another host first, then do it yourself",
    ),
)  # fmt: skip
"""What netdiag never ends, restarts or reloads, whoever asks."""

OTHER_WAY = "log in another way, such as the console, then do it yourself"


TUNNELS: tuple[tuple[str, str], ...] = (
    ("tailscale*", "tailscaled"),
    ("wg*", "wg-quick@*"),
    ("tun*", "openvpn*"),
    ("tap*", "openvpn*"),
    ("zt*", "zerotier-one"),
    ("nebula*", "nebula*"),
    ("ppp*", "ppp*"),
    ("ppp*", "xl2tpd"),
)
"""(interface, service): tunnels that the way in may go through. Only then their service is protected."""

READ_LOGIN_SERVER = (
    'found=$(ss -tlnp "sport = :$1") || exit; case $found in '
    + "|".join(f"*'\"{name}\"'*" for name in (*SSH_SERVERS, "openvpn", "stunnel", "stunnel4"))
    + ") echo yes ;; *) echo no ;; esac"
)
"""sh: prints whether an SSH server, or a tunnel that may lead to one, listens on port $1."""


def read_way_in(snapshot: Snapshot) -> WayIn | Refused:
    """How netdiag reached the host, or a refusal: what is not known cannot be spared."""
    units = require_facts(snapshot, "units", UnitsFacts)
    if isinstance(units, Refused):
        return units
    return units.way_in or Refused("netdiag's own connection to this host was not read, so it could be cut")


def reason_to_keep_service(name: str, units: UnitsFacts, way: WayIn | Refused) -> str:
    """Why netdiag leaves this service alone, and what to do by hand; empty if it may be reloaded or restarted."""
    if isinstance(way, Refused):
        return way.reason
    plain = name.removesuffix(".service")
    for vital in VITAL:
        if _matches_any(plain, vital.services):
            return _describe(name, vital.why, vital.by_hand)
    pids = {str(process.pid) for process in way.processes}
    unit = units.units.get(name)
    if any(units.of_pid.get(pid) == name for pid in pids) or (unit and str(unit.main_pid) in pids):
        return _describe(name, "netdiag's own connection to this host runs through it", OTHER_WAY)
    if way.port != 0 and _matches_any(plain, _tunnel_services(way.device)):
        used = way.device or "an interface that could not be read"
        return _describe(name, f"netdiag's own connection to this host uses {used}", OTHER_WAY)
    return ""


def reason_to_keep_process(pid: int, name: str, way: WayIn | Refused) -> str:
    """Why netdiag leaves this process alone, and what to do by hand; empty if it may be ended."""
    if isinstance(way, Refused):
        return way.reason
    for vital in VITAL:
        if name in vital.programs:
            return _describe(name, vital.why, vital.by_hand)
    if any(process.pid == pid for process in way.processes):
        return _describe(f"{name}[{pid}]", "netdiag's own connection to this host runs through it", OTHER_WAY)
    return ""


def reason_to_keep_connections(netns: str, port: int, way: WayIn | Refused) -> str:
    """Why the open connections of this local port are not cut; empty if they may be."""
    if isinstance(way, Refused):
        return way.reason
    if way.port is None:
        return "the port of netdiag's own connection could not be read, so it could be cut"
    if port == SSH_PORT or (port == way.port and way.netns in (netns, "")):
        return f"netdiag never cuts open connections on port {port}: people log in through it, and netdiag too"
    return ""


def check_no_login_server(enter: Argv, port: int, label: str) -> HostCheck:
    """Check, right before connections are cut, that nobody logs in through this port."""
    return HostCheck(
        about=f"whether an SSH server or a tunnel listens on port {port} {describe_place(label)}",
        argv=(*enter, "sh", "-c", READ_LOGIN_SERVER, "sh", str(port)),
        expect="no",
    )


def carries_way_in(device: str, netns: str, way: WayIn | Refused) -> bool:
    """Whether netdiag's connection uses this interface, or may do so because its interface is not known."""
    return isinstance(way, Refused) or (way.port != 0 and way.netns in (netns, "") and way.device in (device, ""))


def _tunnel_services(device: str) -> Iterable[str]:
    """The services that may keep up this interface; every tunnel if it is not known."""
    named = [f"*@{device}"] if device else []
    return [*named, *(service for tunnel, service in TUNNELS if not device or fnmatchcase(device, tunnel))]


def _matches_any(name: str, patterns: Iterable[str]) -> bool:
    return any(fnmatchcase(name, pattern) for pattern in patterns)


def _describe(name: str, why: str, by_hand: str) -> str:
    return f"netdiag leaves {name} alone: {why}. By hand: {by_hand}"
