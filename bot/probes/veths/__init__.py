"""Finds veth pairs that lead to named network namespaces without a process.

A container runtime keeps each namespace alive with a bind mount. If it fails to clean up, the namespace, its veth pair
and its IP address remain. Unnamed namespaces usually belong to running containers and are ignored.
"""

import re
from collections.abc import Sequence
from itertools import pairwise

from bot.core.text import sanitize_text
from bot.core.visit.probe import (
    DENIED,
    Facts,
    Gather,
    JoinedFacts,
    NotApplicable,
    ParseError,
    PartialFacts,
    Probe,
    Reading,
)
from bot.core.visit.scripts import read_script
from bot.probes._shared.text import FIND_IP, require_evidence, split_netns
from bot.probes.netns import NetnsFacts

MAX_LISTED = 50
RUNTIME_PREFIXES = ("cni-", "ns-")
"""Prefixes of the namespace names that container runtimes create."""


class Veth(Facts):
    """The host's end of a veth pair whose other end is in a namespace without a process."""

    name: str
    """Interface name of the host's end."""
    namespace: str
    """Name of the namespace below /run/netns."""
    netns: str
    """Id of that namespace."""
    by_runtime: bool
    """Whether the name follows a container runtime's pattern. Other namespaces may be empty on purpose."""
    bridge: str
    """Bridge that the host's end is a port of; empty when there is none."""
    state: str
    """State of the host's end: "up", "lowerlayerdown" (the other end is down) or "down"."""


class VethsFacts(PartialFacts):
    """The host's ends of veth pairs."""

    total: int
    """Number of veth interfaces in the host's namespace. They are only counted if a named namespace exists."""
    deserted: int
    """Number of veth interfaces whose other end is in a named namespace without a process."""
    by_runtime: int
    """Number of orphaned interfaces whose namespace was created by a container runtime."""
    veths: list[Veth]
    """The orphaned interfaces, those of container runtimes first; at most 50."""


GATHER = Gather(
    ("/proc/self/mountinfo",),
    skip_pattern="^[0-9]+ [0-9]+ [0-9]+:[0-9]+ .* - ([^n ]|n[^s ]|ns[^f ])[^ ]* ",
    awk=read_script(__name__, "gather.awk"),
)

SCRIPT = FIND_IP + read_script(__name__, "list.sh")

_LINK = re.compile(r"\d{1,9}: (?P<name>[^\s:@]{1,60})(?:@\S{1,80})?: <(?P<flags>[A-Z_,-]{0,200})>(?P<rest>.{0,600})")
_NETNS_MOUNT = re.compile(r"\d+ \d+ \S+ net:\[(\d{1,20})\] (?:/\S{0,200})?/netns/(\S{1,120}) ")


def parse(readings: Sequence[Reading], other_facts: JoinedFacts) -> VethsFacts:
    """Compare the peers' namespaces with those that have a process. Raises ParseError."""
    require_evidence(other_facts, "netns")
    netns_by_pid, body = split_netns(readings[-1].text)
    links, separator, mounts = f"\n{body}".partition("\n\n")
    if not separator:
        raise ParseError(f"expected interfaces and mounts, got {body[:60]!r}")
    if mounts.strip() == "nameless":
        raise NotApplicable("iproute2 before 4.18 does not show the name of a veth peer's namespace")
    netns_with_process = set(netns_by_pid.values())
    netns_by_name = {}
    for mount in filter(None, map(_NETNS_MOUNT.match, mounts.splitlines())):
        inode, netns_name = mount.groups()
        netns_by_name[netns_name] = inode
    rows = links.strip("\n").splitlines()
    orphans: list[Veth] = []
    for line in rows:
        link_match = _LINK.match(line)
        if link_match is None:
            raise ParseError(f"expected an interface, got {line[:60]!r}")
        fields = dict(pairwise(link_match["rest"].replace("\\", " ").split()))
        netns_name = fields.get("link-netns", "")
        if netns_name in netns_by_name and netns_by_name[netns_name] not in netns_with_process:
            orphans.append(
                Veth(
                    name=sanitize_text(link_match["name"], 60),
                    namespace=sanitize_text(netns_name, 120),
                    netns=netns_by_name[netns_name],
                    by_runtime=netns_name.startswith(RUNTIME_PREFIXES),
                    bridge=sanitize_text(fields.get("master", ""), 60),
                    state=sanitize_text(fields.get("state", "").lower(), 20),
                )
            )
    orphans.sort(key=lambda veth: (not veth.by_runtime, veth.name))
    netns_facts = other_facts.get("netns")
    unseen = []
    if orphans and isinstance(netns_facts, NetnsFacts) and netns_facts.nameless:
        orphans = []
        unseen = [f"cannot check the named network namespaces for processes: {DENIED}"]
    return VethsFacts(
        total=len(rows),
        deserted=len(orphans),
        by_runtime=sum(orphan.by_runtime for orphan in orphans),
        veths=orphans[:MAX_LISTED],
        unseen=unseen,
    )


PROBE = Probe(
    name="veths",
    question="Which veth pairs lead into network namespaces without a process?",
    script=SCRIPT,
    parse=parse,
    facts=VethsFacts,
    max_bytes=1_048_576,
    after=("netns",),
    gather=GATHER,
)
