"""Plans adding and deleting one policy routing rule."""

import re
from functools import partial
from typing import Literal

from pydantic import Field

from bot.actions._common import NamespaceParams
from bot.actions._net_config import WATCH_TRAFFIC, ConfigStep, Name, NamespaceConfig, SshSession, find_namespace_config
from bot.actions._route import TYPES, Network, find_route_to_peer, selects_session
from bot.core.change.action import Refused
from bot.core.change.change import Plan
from bot.core.change.command import Command, write_script_call
from bot.core.hosts.routing import RULE_KEYWORDS, Fields, parse_rule
from bot.core.report.report import Risk
from bot.core.visit.snapshot import Snapshot

COUNT_RULES = (
    'found=$(ip "$1" rule show) || exit; printf "%s\\n" "$found"'
    " | awk -v rule=\"$2\" '{ $1 = $1 } $0 == rule { n++ } END { print n + 0 }'"
)
"""sh: prints how many rules of family $1 are exactly $2."""


class Rule(NamespaceParams):
    """The rule, with every selector that it has."""

    priority: int = Field(ge=1, le=32_765)
    """The rule's priority. The kernel's own rules are outside this range."""
    ipv6: bool = False
    """Whether it is an IPv6 rule. Only needed without `src` and `to`."""
    src: Network = ""
    """The source network (`from`). Empty: all."""
    to: Network = ""
    """The destination network. Empty: all."""
    fwmark: str = Field(default="", pattern=r"^(0x[1-9a-f][0-9a-f]{0,7}(/0x[1-9a-f][0-9a-f]{0,7})?)?$")
    """The firewall mark as `ip rule` prints it: "0x200/0xf00"."""
    iif: Name = ""
    """The incoming interface."""
    oif: Name = ""
    """The interface that the sender's socket is bound to."""
    table: Name = ""
    """The table to look up, as `ip rule` prints it."""
    type: Literal["", "blackhole", "unreachable", "prohibit"] = ""
    """Drop or reject the packets instead of looking up a table."""
    proto: Name = ""
    """The origin to record, such as "static"."""


def plan_rule(rule: Rule, snapshot: Snapshot, *, add: bool) -> Plan | Refused:
    if bool(rule.table) == bool(rule.type):
        return Refused("a rule needs either table or type")
    family = "6" if rule.ipv6 or ":" in rule.src + rule.to else "4"
    netns_config = find_namespace_config(snapshot, rule.netns, f"ipv{family} rule", f"ipv{family} route")
    if isinstance(netns_config, Refused):
        return netns_config
    selectors = {
        name: value for name in RULE_KEYWORDS.values() if (value := getattr(rule, name)) and not value.endswith("/0")
    }
    words = [part for word, name in RULE_KEYWORDS.items() if name in selectors for part in (word, selectors[name])]
    type_index = len(words) - 2 * bool(rule.proto)
    if rule.type:
        words.insert(type_index, rule.type)
    if "src" not in selectors:
        words = ["from", "all", *words]
    text = " ".join(words)
    existing = netns_config.parts[f"ipv{family} rule"].get(str(rule.priority), "").splitlines()
    noun = "IPv6 rule" if family == "6" else "rule"
    name = f"{noun} {rule.priority}: {text}"
    if (text in existing) == add:
        existing_note = f". Priority {rule.priority} has: {'; '.join(existing)}" if existing else ""
        return Refused(f"nothing to do: {name} already exists" if add else f"there is no {name}{existing_note}")
    if len([line for line in existing if set(words) - {"from", "all"} <= set(line.split())]) > (not add):
        return Refused(f"`ip rule delete` could not distinguish {name} from another rule with that priority")
    for session in netns_config.sessions:
        if _affects_session(netns_config, session, parse_rule("", text) or {}, family, add=add):
            return session.refuse_cutting(f"changing {name}")
    risk = Risk.MEDIUM if selectors.keys() - {"table", "proto"} else Risk.HIGH
    ip = ("ip", f"-{family}", "rule")
    spec = ("priority", str(rule.priority), *words)
    add_effect = f"Matching packets are {f'routed by table {rule.table}' if rule.table else 'dropped'}."
    delete_effect = "Matching packets are routed by the later rules."
    impact = "open connections that match are rerouted too"
    add_risk = Risk.HIGH if rule.type else risk
    delete_impact = "without a later route, their connections fail"
    add_step = ConfigStep(
        (*ip, "add", *spec), "1", f"add {name}", f"{name} added", add_effect, impact, add_risk, bool(rule.type)
    )
    delete_step = ConfigStep(
        (*ip, "delete", *spec), "0", f"delete {name}", f"{name} deleted", delete_effect, delete_impact, risk
    )
    read_argv = ("sh", "-c", COUNT_RULES, "sh", f"-{family}", f"{rule.priority}: {text}")
    return netns_config.plan(
        f"number of {name}", read_argv, *((add_step, delete_step) if add else (delete_step, add_step))
    )


def _affects_session(
    netns_config: NamespaceConfig, session: SshSession, rule: Fields, family: str, *, add: bool
) -> bool:
    """Whether the new rule would divert the session, or the old one may be what routes it."""
    if (":" in session.peer) != (family == "6") or not selects_session(netns_config, session, rule):
        return False
    if "fwmark" in rule:  # SSH packets are rarely marked; if they are, the automatic rollback applies
        return False
    if "table" in rule:
        route = find_route_to_peer(netns_config, session.peer, rule["table"])[1]
    else:
        route = rule["type"]
    next_hops = re.findall(r"(?:\bvia (\S+) )?dev (\S+)", route)
    return bool(route) and any(session.is_served_by(device, via) for via, device in next_hops) != add


def declare_commands(verb: str, inverse: str) -> tuple[Command, ...]:
    types = {**TYPES, "src": f"all|{TYPES['src']}", "type": "(blackhole|unreachable|prohibit)?"}
    command = partial(Command, netns=True, types=types | {"fwmark": "0x[0-9a-fx/]+", "text": "[A-Za-z0-9_.:/ -]+"})
    rule = "from <src> <to:to> <fwmark:fwmark> <iif:iif> <oif:oif> <lookup:table> <type> <proto:proto>"
    proof = write_script_call(COUNT_RULES, f"<family> '<priority>: {rule}'"), "1" if inverse == "add" else "0"
    target = "<priority> <src> <to> <table><type>"  # one word, because a type overrides the table
    return (
        WATCH_TRAFFIC,
        command("read", write_script_call(COUNT_RULES, "<family> <text>")),
        command("change", f"ip <family> rule {verb} priority <priority> {rule}", target),
        command("undo", f"ip <family> rule {inverse} priority <priority> {rule}", target, proof=proof),
    )
