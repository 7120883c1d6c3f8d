"""Finds the recently modified configuration files, and what each of them could affect."""

from collections.abc import Iterator

from bot.core.report.leads import Area, Lead, LeadKind, Relevance, build_lead, format_age
from bot.core.report.show_request import ShowRequest
from bot.core.visit.snapshot import Snapshot
from bot.probes.config_edits import ConfigEditsFacts

_AREA_BY_PREFIXES = {
    ("bind", "dnsmasq", "gai", "hosts", "nsswitch", "resolv", "systemd/resolved", "unbound"): Area.DNS,
    ("docker", "firewalld", "nftables", "ufw"): Area.FIREWALL,
    ("bird", "cni", "frr", "keepalived", "net", "NetworkManager", "openvpn", "systemd/network"): Area.ROUTING,
}
"""Any other file is that of a server."""
_TOPIC_BY_PREFIXES = {
    ("gai", "hosts", "nsswitch", "resolv", "systemd/resolved"): "dns",
    ("cni",): "interfaces",
    ("openvpn",): "routes",
}
"""The state that a file configures, if `config` does not read it."""


def find_edit_leads(snapshot: Snapshot) -> Iterator[Lead]:
    """Modified files need no earlier snapshot, but deployments and DHCP clients rewrite them all the time."""
    facts = snapshot.facts("config_edits")
    if not isinstance(facts, ConfigEditsFacts):
        return
    for path, seconds_ago in facts.seconds_ago.items():
        name = path.removeprefix("/etc/")
        area = next((area for prefixes, area in _AREA_BY_PREFIXES.items() if name.startswith(prefixes)), Area.SERVER)
        program = _find_program(name)
        if program or area is not Area.SERVER:
            text = f"{path} was modified {format_age(seconds_ago)}"
            lead = build_lead(LeadKind.CHANGE, text, _choose_request(snapshot.host, name, program), Relevance.LOW)
            server = program if area is Area.SERVER else ""
            yield lead.model_copy(update={"seconds_ago": seconds_ago, "area": area, "program": server})


def _find_program(name: str) -> str:
    """Empty for a file of sysctls, which have leads of their own, and for one of systemd itself."""
    if name.startswith("systemd/system/") and ".service" in name:
        return name.partition(".service")[0].rpartition("/")[2]
    if name.startswith(("net", "NetworkManager", "systemd/network")):
        return "network"
    return "" if name.startswith(("sysctl", "systemd")) else name.partition("/")[0].partition(".")[0]


def _choose_request(host: str, name: str, program: str) -> ShowRequest:
    if topic := next((topic for prefixes, topic in _TOPIC_BY_PREFIXES.items() if name.startswith(prefixes)), None):
        return ShowRequest(host, topic)
    return ShowRequest(host, "services" if name.startswith("systemd/system/") else "config", program)
