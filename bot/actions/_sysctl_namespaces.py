"""Names the pods and containers that have their own value of a sysctl, which a change on the host does not reach."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from bot.core.visit.probe import Probe
from bot.core.visit.snapshot import Snapshot
from bot.probes._listings.sysctls import SysctlListing, build_probe
from bot.probes.netns import Namespace, NetnsFacts
from bot.probes.sysctl_net import SysctlFacts

MAX_NAMED = 2
_TYPEABLE_NAME = re.compile(r"[\w./@-]{1,32}", re.ASCII)


def build_values_probe(params: Mapping[str, Any]) -> Probe[SysctlListing]:
    return build_probe([str(params["key"])])


def list_values(snapshot: Snapshot, key: str) -> Mapping[str, str]:
    """The key's value by namespace id. Only a direct request reads every namespace."""
    listing = snapshot.facts("all_sysctls")
    values = dict(_list_troubled(snapshot))
    if isinstance(listing, SysctlListing):
        values |= {netns: namespace.values for netns, namespace in listing.namespaces.items()}
    return {netns: settings[key] for netns, settings in values.items() if key in settings}


def _list_troubled(snapshot: Snapshot) -> Mapping[str, Mapping[str, str]]:
    """A diagnosis reads the sysctls of a pod only if it has drops or waiting connections, as one with a finding has."""
    facts = snapshot.facts("sysctl_net")
    return facts.namespaces if isinstance(facts, SysctlFacts) else {}


def describe_other_values(snapshot: Snapshot, key: str, old: str, new: str) -> str:
    """For a direct request to change the host's value: the namespaces that the user may have meant, or ""."""
    facts = snapshot.facts("netns")
    if "all_sysctls" not in snapshot.outcomes or not isinstance(facts, NetnsFacts):
        return ""
    values = list_values(snapshot, key)
    troubled = _list_troubled(snapshot)
    namespaces = list(facts.namespaces.values())
    others = [
        namespace
        for namespace in sorted(namespaces, key=lambda namespace: (namespace.id not in troubled, namespace.label))
        if not namespace.host
        and (value := values.get(namespace.id)) is not None
        and (value != old or (value != new and namespace.id in troubled))
    ]
    if not others:
        return ""
    named = others[:MAX_NAMED]
    differences = " and ".join(f"{namespace.label} keeps {values[namespace.id] or 'no value'}" for namespace in named)
    if len(others) > len(named):
        differences += f" ({len(others) - len(named)} more differ: see `sysctl {snapshot.host} {key}`)"
    arguments = " or ".join(f"netns={_choose_name(namespace, namespaces)}" for namespace in named)
    return f"{differences}. To set it there, add {arguments}"


def _choose_name(namespace: Namespace, namespaces: Sequence[Namespace]) -> str:
    is_unique = sum(other.label == namespace.label for other in namespaces) == 1
    return namespace.label if is_unique and _TYPEABLE_NAME.fullmatch(namespace.label) else namespace.id
