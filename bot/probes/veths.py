"""Finds veth pairs that lead into network namespaces without a process.

A container's network is a veth pair: one end on the host, the other in a namespace that the runtime keeps alive with a
mount. When the runtime fails to clean up, the pair, the namespace and its address remain. A pair whose namespace has no
name usually belongs to a running container and is ignored.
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
from bot.probes._text import FIND_IP, get_known_facts, require_evidence, split_netns
from bot.probes.netns import NetnsFacts

SHOWN = 50
RUNTIMES = ("cni-", "ns-")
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
    """Whether the name has the form that container runtimes use. Otherwise somebody may have created it on purpose."""
    bridge: str
    """Bridge that the host's end is a port of; empty when there is none."""
    state: str
    """State of the host's end: "up", "lowerlayerdown" (the other end is down) or "down"."""


class VethsFacts(PartialFacts):
    """The host's ends of veth pairs."""

    total: int
    """Number of veth interfaces in the host's namespace. Also 0 when no namespace has a name, because they are not
    counted then."""
    deserted: int
    """Number of veth interfaces whose other end is in a named namespace without a process."""
    by_runtime: int
    """Number of deserted ones whose namespace was created by a container runtime."""
    veths: list[Veth]
    """Interfaces whose other end is deserted, at most 50, those of container runtimes first."""


GATHER = Gather(
    ("/proc/self/mountinfo",),
    skips="^[0-9]+ [0-9]+ [0-9]+:[0-9]+ .* - ([^n ]|n[^s ]|ns[^f ])[^ ]* ",
    awk=read_script(__name__, "veths.gather.awk"),
)

SCRIPT = FIND_IP + read_script(__name__, "veths.list.sh")

_LINK = re.compile(r"\d{1,9}: (?P<name>[^\s:@]{1,60})(?:@\S{1,80})?: <(?P<flags>[A-Z_,-]{0,200})>(?P<rest>.{0,600})")
_PINNED = re.compile(r"\d+ \d+ \S+ net:\[(\d{1,20})\] (?:/\S{0,200})?/netns/(\S{1,120}) ")


def parse(readings: Sequence[Reading], seen: JoinedFacts) -> VethsFacts:
    """Compare the peers' namespaces with those that have a process. Raises ParseError."""
    require_evidence(seen, "netns")
    pids, body = split_netns(readings[-1].text)
    links, gap, mounts = f"\n{body}".partition("\n\n")
    if not gap:
        raise ParseError(f"expected interfaces and mounts, got {body[:60]!r}")
    if mounts.strip() == "nameless":
        raise NotApplicable("ip is older than iproute2 4.18, and does not name the namespaces that wires lead to")
    alive = set(pids.values())
    pinned = {mount[2]: mount[1] for line in mounts.splitlines() if (mount := _PINNED.match(line))}
    total = 0
    found: list[Veth] = []
    for line in links.strip("\n").splitlines():
        link = _LINK.match(line)
        if link is None:
            raise ParseError(f"expected an interface, got {line[:60]!r}")
        total += 1
        words = link["rest"].replace("\\", " ").split()
        fields = dict(pairwise(words))
        name = fields.get("link-netns", "")
        if name in pinned and pinned[name] not in alive:
            found.append(
                Veth(
                    name=sanitize_text(link["name"], 60),
                    namespace=sanitize_text(name, 120),
                    netns=pinned[name],
                    by_runtime=name.startswith(RUNTIMES),
                    bridge=sanitize_text(fields.get("master", ""), 60),
                    state=sanitize_text(fields.get("state", "").lower(), 20),
                )
            )
    found.sort(key=lambda one: (not one.by_runtime, one.name))
    spaces = get_known_facts(seen, "netns") if found else None
    unseen = []
    if isinstance(spaces, NetnsFacts) and spaces.nameless:
        found, unseen = [], [f"which named network namespaces have a process cannot be read: {DENIED}"]
    return VethsFacts(
        total=total,
        deserted=len(found),
        by_runtime=sum(one.by_runtime for one in found),
        veths=found[:SHOWN],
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
