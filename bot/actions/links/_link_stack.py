"""Finds the interfaces that are stacked on another one, and restores their MTUs when a lowered MTU is rolled back.

The kernel lowers the MTU of a VLAN or macvlan with that of its parent, but does not raise it again.
"""

import shlex
from collections.abc import Mapping

from bot.actions._common import describe_namespace, enter_namespace
from bot.actions._net_config import READS_LATE, NamespaceConfig
from bot.core.change.action import Refused
from bot.core.change.change import Argv, HostCheck, Plan
from bot.core.visit.snapshot import Snapshot
from bot.probes.links import LinksFacts
from bot.probes.net_config import NetConfigFacts
from bot.probes.netns import NetnsFacts

RESTORE_STACKED = (
    'ip -o link show | awk -v base="$1" -v wanted="$2" \''
    '{ split($2, name, /[@:]/); link = name[1]; parent[link] = name[2]; if ($8 == "master") master[link] = $9 }'
    " END { above[base] = 1; for (round = 0; round < 8; round++) for (link in parent) {"
    " if (parent[link] in above) above[link] = 1; if (link in above && link in master) above[master[link]] = 1 }"
    ' exit !(wanted in above) }\' && ip link set dev "$2" mtu "$3"'
)
"""sh: sets the MTU of interface $2 to $3, if it is stacked on $1. The gate's rule for $1 therefore covers no others."""

KINDS_FOLLOWING_PARENT_MTU = ("vlan", "macvlan", "macvtap", "ipvlan", "ipvtap", "macsec")
MACSEC_OVERHEAD_BYTES = 32
MAX_STACKED_INTERFACES = 40
"""Each takes two of the 100 records in a request to the gate."""


def list_upper_links(links: Mapping[str, str], dev: str) -> list[str]:
    """The interface and all that depend on it, lowest first: its bridge or bond, its VLANs, and so on."""
    names = [dev]
    # The list grows during the loop, which makes this a breadth-first search.
    for lower_link in names:
        children = [
            key.removesuffix(" parent") for key in links if key.endswith(" parent") and links[key] == lower_link
        ]
        names += [name for name in (links.get(f"{lower_link} master"), *children) if name and name not in names]
    return names


def add_stacked_mtu_rollback(
    plan: Plan, netns_config: NamespaceConfig, dev_and_mtu: tuple[str, int], read_argv: Argv, snapshot: Snapshot
) -> Plan | Refused:
    """Extend the rollback of setting `dev_and_mtu` (interface, value).

    `read_argv` prints an attribute of an interface.
    """
    (dev, new_mtu) = dev_and_mtu
    links = netns_config.parts["link"]
    if new_mtu > int(links[f"{dev} mtu"]):
        return plan
    upper_links = list_upper_links(links, dev)
    if foreign_link := _find_in_other_netns(netns_config, upper_links, new_mtu, snapshot):
        return Refused(f"{foreign_link} may be stacked on {dev}, and a rollback could not restore its MTU")
    old_mtu_by_link = {name: links[f"{name} mtu"] for name in upper_links[1:] if _is_lowered(links, name, new_mtu)}
    if len(old_mtu_by_link) > MAX_STACKED_INTERFACES:
        return Refused(
            f"{len(old_mtu_by_link)} interfaces are stacked on {dev}, "
            f"and a rollback can restore {MAX_STACKED_INTERFACES}"
        )
    if not old_mtu_by_link:
        return plan
    nsenter, _ = enter_namespace(netns_config.namespace)
    checks = [
        HostCheck(
            about=f"mtu of {name} in {netns_config.namespace.label}",
            argv=(*nsenter, *read_argv, name, "mtu"),
            expect=old,
        )
        for name, old in old_mtu_by_link.items()
    ]
    restore_steps = [
        (*nsenter, "sh", "-c", RESTORE_STACKED, "sh", dev, name, old) for name, old in old_mtu_by_link.items()
    ]
    assert plan.undo is not None
    names = ", ".join(old_mtu_by_link)
    undo_fields = {
        "summary": f"{plan.undo.summary}, and restore the MTU of {names}",
        "readable": tuple(
            (shlex.join((*nsenter, "ip", "link", "set", "dev", name, "mtu", old)),)
            for name, old in old_mtu_by_link.items()
        ),
    }
    return plan.model_copy(
        update={
            "precondition": (*plan.precondition, *checks),
            "inverse": (*plan.inverse, *restore_steps),
            "impact": f"it also lowers the MTU of {names}; {plan.impact}",
            "side_effects": tuple(f"it also lowers the MTU of {name}" for name in old_mtu_by_link),
            "undo": plan.undo.model_copy(update=undo_fields),
        }
    )


def _is_lowered(links: Mapping[str, str], name: str, new_mtu: int) -> bool:
    overhead = MACSEC_OVERHEAD_BYTES if links.get(name) == "macsec" else 0
    max_mtu = new_mtu - overhead
    return links.get(name) in KINDS_FOLLOWING_PARENT_MTU and int(links.get(f"{name} mtu", 0)) > max_mtu


def _find_in_other_netns(
    netns_config: NamespaceConfig, upper_links: list[str], new_mtu: int, snapshot: Snapshot
) -> str:
    """An interface in another namespace that would be lowered too. `ip` names its parent only by index, as "if5"."""
    config, netns_facts, host_links = (snapshot.facts(name) for name in (READS_LATE[0], "netns", "links"))
    if (
        not netns_config.namespace.host
        or not isinstance(config, NetConfigFacts)
        or not isinstance(netns_facts, NetnsFacts)
    ):
        return ""
    if isinstance(host_links, LinksFacts):
        name_by_index = {f"if{link.index}": link.name for link in host_links.links}
    else:
        name_by_index = {}
    for netns, parts in config.namespaces.items():
        if netns == netns_config.namespace.id:
            continue
        links = parts.get("link", {})
        for name in links:
            parent = links.get(f"{name} parent")
            if parent is None or parent in links:
                continue
            # An unknown index may be the interface that is being changed.
            parent_name = name_by_index.get(parent, upper_links[0])
            if parent_name in upper_links and _is_lowered(links, name, new_mtu):
                namespace = netns_facts.namespaces.get(netns)
                netns_label = namespace.label if namespace else netns
                return f"{name} {describe_namespace(netns_label)}"
    return ""
