"""Finds leads in the configuration: what changed recently, and what differs from the host's peers."""

import re
import shlex
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import datetime

from bot.core.diagnosis.kernel_settings import is_same_value, unpack_part
from bot.core.report.leads import Lead, LeadKind, Relevance, build_lead, format_age
from bot.core.report.show_request import ShowRequest
from bot.core.sysctl_key import find_interface
from bot.core.text import sanitize_text
from bot.core.trends.change_causes import is_learned
from bot.core.trends.config_changes import EVICTED_PART, ConfigChange
from bot.core.trends.flow_changes import list_current_changes
from bot.core.trends.history import KernelSetting
from bot.core.trends.outliers import MAJORITY

MIN_AGREEING_PEERS = 2
_CONTAINER_PLUMBING = re.compile(r"\b(veth|cali|lxc|DOCKER|KUBE-|CNI-|NETAVARK)")

Settings = dict[tuple[str, str], str]
"""The values that hosts of one role should share, by topic of `show` and name."""


def add_change_leads(host: str, leads: Sequence[Lead], changes: Sequence[ConfigChange], now: datetime) -> list[Lead]:
    """Add the changes that are still in effect. That of a sysctl replaces its lead, so that it is listed once."""
    sysctl_leads = {lead.show: lead for lead in leads if lead.kind is LeadKind.SYSCTL}
    other_leads = [lead for lead in leads if lead.kind is not LeadKind.SYSCTL]
    for change in list_current_changes([change for change in changes if change.part != EVICTED_PART]):
        text = f"{change.text}, first seen"
        relevance = Relevance.LOW if _is_routine(change) else Relevance.MEDIUM
        netns = "" if change.namespace == "host" else change.namespace
        if sysctl_lead := sysctl_leads.pop(ShowRequest(host, "sysctls", change.key, netns), None):
            text = f"{sysctl_lead.summary}. The change from {change.before} was first seen"
            relevance = max(relevance, sysctl_lead.relevance)
        seconds_ago = (now - change.at).total_seconds()
        other_leads.append(
            Lead(
                kind=LeadKind.CHANGE,
                host=host,
                summary=f"{sanitize_text(text, 280)} {format_age(seconds_ago)}",
                command=shlex.join(("diff", host)),
                relevance=relevance,
                seconds_ago=seconds_ago,
            )
        )
    return [*other_leads, *sysctl_leads.values()]


def _is_routine(change: ConfigChange) -> bool:
    """Whether netdiag, a routing daemon, a container engine or a starting service made it."""
    if change.by or is_learned(change) or (change.kind == "listener" and change.before is None):
        return True
    return None in (change.before, change.after) and bool(_CONTAINER_PLUMBING.search(change.text))


def index_settings(stored: Iterable[KernelSetting]) -> Mapping[str, Settings]:
    """The sysctls, MTUs and resolv.conf of each host's own namespace."""
    by_host: dict[str, Settings] = {}
    for entry in stored:
        settings = by_host.setdefault(entry.host, {})
        if entry.key.startswith("host net."):
            settings["sysctls", entry.key.removeprefix("host ")] = entry.value
        elif entry.key == "host\tsysctl":
            settings |= {("sysctls", key): value for key, value in unpack_part(entry.value).items()}
        elif entry.key == "host\tresolver":
            settings["dns", "resolv.conf"] = unpack_part(entry.value).get("resolv.conf", "").replace("\n", "; ")
        elif entry.key == "host\tlink":
            links = unpack_part(entry.value)
            settings |= {("interfaces", key): value for key, value in links.items() if key.endswith(" mtu")}
    return by_host


def find_peer_leads(host: str, role: str, settings_by_host: Mapping[str, Settings]) -> Iterator[Lead]:
    """The settings on which most other hosts of the role agree, and this one does not."""
    peers = [settings for name, settings in settings_by_host.items() if name != host]
    for (topic, name), value in settings_by_host.get(host, {}).items():
        peer_values = Counter(peer[topic, name] for peer in peers if (topic, name) in peer)
        if not peer_values or find_interface(name) in ("default", "lo"):
            continue
        usual, count = peer_values.most_common(1)[0]
        if count >= max(MIN_AGREEING_PEERS, MAJORITY * peer_values.total()) and not is_same_value(name, value, usual):
            text = f"{name} is {value or 'empty'} here, and {usual or 'empty'} on {count} other hosts with role={role}"
            match = "" if topic == "dns" else name.removesuffix(" mtu")
            yield build_lead(LeadKind.PEERS, text, ShowRequest(host, topic, match))
