"""Finds the recently modified configuration files, and what each of them could affect."""

from collections.abc import Iterator
from dataclasses import dataclass

from bot.core.report.leads import Area, Lead, LeadKind, Relevance, build_lead, format_age
from bot.core.report.show_request import ShowRequest
from bot.core.visit.snapshot import Snapshot
from bot.probes.config_edits import ConfigEditsFacts


@dataclass(frozen=True, slots=True)
class _Subject:
    """What a file configures: the topic that shows its effect, or a daemon."""

    area: Area
    topic: str = ""
    daemon: str = ""


_SUBJECT_BY_PREFIXES = {
    ("gai", "hosts", "nsswitch", "resolv", "systemd/resolved"): _Subject(Area.DNS, "dns"),
    ("firewalld", "nftables", "ufw", "docker"): _Subject(Area.FIREWALL, "firewall"),
    ("cni", "netplan", "network", "NetworkManager", "systemd/network"): _Subject(Area.ROUTING, "interfaces"),
    ("bird", "frr", "openvpn"): _Subject(Area.ROUTING, "routes"),
    ("keepalived",): _Subject(Area.ROUTING, daemon="keepalived"),
    ("bind",): _Subject(Area.DNS, daemon="named"),
    ("dnsmasq",): _Subject(Area.DNS, daemon="dnsmasq"),
    ("unbound",): _Subject(Area.DNS, daemon="unbound"),
}


def find_edit_leads(snapshot: Snapshot) -> Iterator[Lead]:
    """Modified files need no earlier snapshot, but deployments and DHCP clients rewrite them all the time."""
    facts = snapshot.facts("config_edits")
    if not isinstance(facts, ConfigEditsFacts):
        return
    for path, seconds_ago in facts.seconds_ago.items():
        subject = _find_subject(path.removeprefix("/etc/"))
        if subject is None:
            continue
        show = ShowRequest(snapshot.host, subject.topic or "services", subject.daemon)
        lead = build_lead(LeadKind.CHANGE, f"{path} was modified {format_age(seconds_ago)}", show, Relevance.LOW)
        program = subject.daemon if subject.area is Area.SERVER else ""
        yield lead.model_copy(update={"seconds_ago": seconds_ago, "area": subject.area, "program": program})


def _find_subject(path: str) -> _Subject | None:
    """None for a file of sysctls, which have leads of their own, and for one of systemd itself."""
    for prefixes, subject in _SUBJECT_BY_PREFIXES.items():
        if path.startswith(prefixes):
            return subject
    if path.startswith("systemd/system/") and ".service" in path:
        return _Subject(Area.SERVER, daemon=path.partition(".service")[0].rpartition("/")[2])
    if path.startswith(("sysctl", "systemd")):
        return None
    return _Subject(Area.SERVER, daemon=path.partition("/")[0].partition(".")[0])
