"""Models firewall rules independently of the tool that printed them. Packet fields have their nftables names."""

import re
from dataclasses import dataclass, field, replace
from typing import Literal

ALL_BITS = 0xFFFFFFFF
HOOKS = ("ingress", "prerouting", "input", "forward", "output", "postrouting", "egress")
PRIORITIES = {"raw": -300, "mangle": -150, "dstnat": -100, "filter": 0, "security": 50, "srcnat": 100}
BIT_BY_FLAG_NAME = {
    "none": 0, "fin": 1, "syn": 2, "rst": 4, "psh": 8, "ack": 16, "urg": 32, "ecn": 64, "cwr": 128,
    "invalid": 1, "established": 2, "related": 4, "new": 8, "untracked": 64, "snat": 256, "dnat": 512,
}  # fmt: skip
"""TCP flags, conntrack states and NAT statuses. The last two do not overlap, because iptables tests them together."""

_SECONDS_BY_UNIT = {"s": 1, "m": 60, "h": 3600, "d": 86400, "w": 604800}
_SERVICE = re.compile(
    r"(?:(?:service|external|endpoint)-\w{8}-)?([a-z0-9-]+/[a-z0-9-]+)(?:$|[:/]| has no | cluster IP)"
)
_PATTERN_BY_OWNER = {
    "firewalld": r"firewalld| (IN|FWD[IO]?)_[a-z]|_ZONES",
    "ufw": r" ufw6?-",
    "Docker": r" DOCKER(?!-USER)|docker-bridges",
    "keepalived": r"(?i:keepalived)",
    "NetworkPolicy": r" (cali-|KUBE-(NWPLCY|POD-FW|ROUTER)|CILIUM|WEAVE-NPC|ANTREA)",
    "kube-proxy": r" KUBE-|kube-proxy",
    "fail2ban": r" f2b-",
}
_DOCKER_RAW_RULE = re.compile(r"-A PREROUTING -d \S+ ! -i (docker0|br-\w+) (.* )?-j DROP")
"""Since version 28, Docker blocks direct access to each container, with a rule that has no chain of its own."""


@dataclass(frozen=True, slots=True)
class Match:
    """Tests whether the packet's `keys`, after `mask`, equal one of `values`. None stands for unreadable values."""

    keys: tuple[str, ...]
    values: tuple[tuple[str, ...], ...] | None
    negated: bool = False
    mask: int | None = None


UNKNOWN_MATCH = Match((), None)


@dataclass(frozen=True, slots=True)
class Limit:
    """Matches either `above` a rate or below it. Without `seconds`, it counts concurrent connections."""

    above: bool
    count: int | None = None
    seconds: int | None = None


@dataclass(frozen=True, slots=True)
class Action:
    """A verdict, a jump, NAT, "notrack", or "clamp" for the MSS. The kind "unknown" may do anything to the packet."""

    kind: str
    target: str = ""
    comment: str = ""


@dataclass(frozen=True, slots=True)
class SetMark:
    """Sets the mark `key` to `(key & keep_mask) ^ (source & source_mask) ^ xor_mask`.

    An unknown `source` makes it unknown.
    """

    key: Literal["mark", "ct mark"]
    keep_mask: int = 0
    xor_mask: int = 0
    source: str = ""
    source_mask: int = ALL_BITS


@dataclass(frozen=True, slots=True)
class Lookup:
    """A map: takes the action of the entry that matches."""

    entries: tuple[tuple[Match, Action], ...]


Step = Match | Limit | Action | SetMark | Lookup


@dataclass(frozen=True, slots=True, eq=False)
class Rule:
    """A rule or a chain's policy. `text` has no counters, and `packets` is None if the rule has none."""

    tool: str
    table: str
    chain: str
    text: str
    steps: tuple[Step, ...]
    packets: int | None = None
    comment: str = ""
    set_by: str = ""
    """For a policy, the program that is known to set it."""

    @property
    def owner(self) -> str:
        """The program that wrote the rule, going by the names of its table, chain and sets; empty if unknown."""
        return self.set_by or find_owner(self.table, self.chain, self.text)


Entry = tuple[str, str, str, int | None]
"""A line to display, uninterpreted: its kind, its table, chain or set, its text, and its packet counter if any."""


@dataclass(slots=True, eq=False)
class Chain:
    """A chain. Only a base chain has a `hook` and a `policy`. `family` is "ip", "ip6", or "inet" for both."""

    family: str
    hook: str = ""
    priority: int = 0
    nat: bool = False
    policy: Rule | None = None
    rules: list[Rule] = field(default_factory=list)


@dataclass(slots=True)
class Ruleset:
    """The chains of a network namespace by tool, table and name. `unread` has a reason for each missing part."""

    chains: dict[tuple[str, str, str], Chain] = field(default_factory=dict)
    unread: list[str] = field(default_factory=list)


def remove_unfamiliar(ruleset: Ruleset) -> Ruleset | None:
    """Return the rules as if nothing unfamiliar had been printed, or None if nothing was."""

    def is_familiar(rule: Rule, step: Step) -> bool:
        if isinstance(step, Action) and step.kind in ("jump", "goto"):
            return (rule.tool, rule.table, step.target) in ruleset.chains
        return step not in (UNKNOWN_MATCH, Action("unknown"))

    def drop_unfamiliar_steps(rule: Rule) -> Rule:
        return replace(rule, steps=tuple(step for step in rule.steps if is_familiar(rule, step)))

    rules = (rule for chain in ruleset.chains.values() for rule in chain.rules)
    if not ruleset.unread and all(is_familiar(rule, step) for rule in rules for step in rule.steps):
        return None
    return Ruleset(
        {
            key: replace(chain, rules=list(map(drop_unfamiliar_steps, chain.rules)))
            for key, chain in ruleset.chains.items()
        }
    )


def parse_bits(text: str) -> int:
    """Parse a number, or names of `BIT_BY_FLAG_NAME` joined by commas or bars. Raises ValueError."""
    return sum(
        BIT_BY_FLAG_NAME[word] if word in BIT_BY_FLAG_NAME else int(word, 0)
        for word in set(re.split("[,|]", text.lower()))
    )


def match_any_bit(key: str, names: str, *, negated: bool) -> Match:
    """Test whether one of the named bits is set. Raises ValueError."""
    return Match((key,), (("0",),), not negated, parse_bits(names))


def parse_rate(text: str, *, above: bool) -> Limit:
    """Parse a rate such as `3/min`. A rate in bytes has no count."""
    match = re.fullmatch(r"(\d{1,10})/([smhdw])[a-z]*", text)
    return Limit(above, int(match[1]), _SECONDS_BY_UNIT[match[2]]) if match else Limit(above)


def find_owner(table: str, chain: str, text: str) -> str:
    """Return the program that wrote a rule, or an empty string."""
    if table == "raw" and _DOCKER_RAW_RULE.fullmatch(text):
        return "Docker"
    names = " ".join(["", table, chain, *re.findall(r"(?:--match-set|-j) (\S+)", text)])
    return next((owner for owner, pattern in _PATTERN_BY_OWNER.items() if re.search(pattern, names)), "")


def find_service(text: str) -> str:
    """Return the `namespace/name` of the Service in a comment or chain name of kube-proxy, or an empty string."""
    if match := _SERVICE.match(text):
        return match[1]
    return ""
