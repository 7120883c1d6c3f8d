"""Sets one network sysctl, in the host's own network namespace or another one."""

import re
from collections.abc import Mapping, Sequence
from fnmatch import fnmatchcase
from typing import Any

from pydantic import Field

from bot.actions._common import (
    NamespaceParams,
    describe_place,
    enter_namespace,
    name_owner,
    require_facts,
    require_facts_of_namespace,
)
from bot.actions._sysctl_offer import judge_offered_setting, judge_setting
from bot.actions._sysctl_values import (
    check_forbidden,
    check_value,
    describe_effect,
    describe_limits,
    parse_numbers,
)
from bot.actions._sysctl_words import MEMORY_LIMITS, SOMAXCONN, Setting, describe_setting
from bot.core.change.action import Action, Refused
from bot.core.change.change import Argv, HostCheck, Plan, Undo
from bot.core.change.guide import Guide, Target
from bot.core.change.host_program import collapse_blanks
from bot.core.errors import RequestError, suggest_name
from bot.core.visit.snapshot import Snapshot
from bot.probes.forwarding import ForwardingFacts
from bot.probes.netns import Namespace, NetnsFacts
from bot.probes.rp_filter import RpFilterFacts
from bot.probes.sockstat import SockstatFacts
from bot.probes.sysctl_net import KEYS, SysctlFacts

KEY = re.compile(r"net(\.[A-Za-z0-9_-]{1,64}){2,8}")
VALUE = re.compile(r"[A-Za-z0-9_+.,:-]{1,64}( [A-Za-z0-9_+.,:-]{1,64}){0,7}")
RP_FILTER_KEY = re.compile(r"net\.ipv4\.conf\.([^.]{1,64})\.rp_filter")
FORWARDING_KEY = re.compile(r"net\.ipv4\.(?:ip_forward|conf\.([^.]{1,64})\.forwarding)")
DROP_IN = "/etc/sysctl.d/90-netdiag-{}.conf"

WRITE_FILE = """[ -e "$1" ] || printf '%s\\n' "$2" >"$1"; [ "$(cat "$1")" = "$2" ]"""
"""sh: writes line $2 to file $1. Fails if somebody else has written the file meanwhile."""
REMOVE_FILE = """[ "$(cat "$1" 2>/dev/null)" != "$2" ] || rm -f "$1\""""
"""sh: removes file $1 if it has only line $2. It may never have been written, or be somebody else's by now."""
READ_FILE = 'if [ -e "$1" ]; then cat "$1"; else echo absent; fi'


class SysctlSet(NamespaceParams):
    """The setting, its namespace and its new value."""

    key: str = Field(max_length=200)
    """Dotted: "net.core.somaxconn"."""
    value: str = Field(max_length=200)
    """A number or word, or several separated by single spaces."""
    persist: bool = False
    """Also write a file to /etc/sysctl.d, once the change is confirmed, so that the value survives a reboot. Only for
    the host's own namespace."""


TAKES_EFFECT_LATER: tuple[tuple[str, str], ...] = (
    ("net.core.[rw]mem_*", "open sockets keep their buffers"),
    ("net.ipv4.conf.default.*", "existing interfaces keep their own setting"),
    ("net.ipv4.conf.*.rp_filter", "the kernel uses the higher of `all` and the interface's own value"),
)
"""(key pattern, limit): what a new value does not reach, in either direction."""

COUNTS = frozenset({"net.netfilter.nf_conntrack_count"})
"""Keys that are counters, not settings."""

NOT_FIXED: tuple[tuple[str, str], ...] = (
    ("net.ipv4.tcp_mem", "the processes that hold the memory keep it, and may reach the new limit too"),
    ("net.ipv4.udp_mem", "the processes that hold the memory keep it, and may reach the new limit too"),
    ("net.ipv4.tcp_max_orphans", "applications still orphan that many connections"),
    ("net.core.netdev_max_backlog", "one CPU may still receive all of a NIC's packets"),
    ("net.core.netdev_budget*", "an overloaded CPU stays overloaded"),
    ("net.ipv4.tcp_max_syn_backlog", "a listener's own backlog limits its half-open connections too"),
    ("net.ipv4.tcp_syncookies", "clients without timestamps lose TCP options and may be slower"),
    ("net.ipv4.tcp_mtu_probing", "the path still drops large packets, so other protocols and hosts still hang"),
    ("net.ipv[46].neigh.default.gc_thresh*", "whatever is filling the table, such as a scan or a very large subnet"),
    ("net.netfilter.nf_conntrack_max", "whatever is filling the table; with the same buckets, lookups get slower"),
    ("net.netfilter.nf_conntrack_tcp_be_liberal", "out-of-window resets still bypass NAT"),
)
"""(key pattern, text): the causes that the change does not address."""


def read_typed(typed: Mapping[str, Any]) -> Mapping[str, Any]:
    """Read `net.ipv4.tcp_fin_timeout=30`, as everybody writes it. Raises RequestError for several settings."""
    keys = [name for name in typed if "." in name]
    if len(keys) > 1:
        raise RequestError(f"a change sets one key: request {keys[0]} first, then the others")
    rest = {name: value for name, value in typed.items() if name not in keys}
    return {**rest, "key": keys[0], "value": typed[keys[0]]} if keys else typed


def list_settings(snapshot: Snapshot) -> Sequence[Target]:
    """The settings that were read, with their values. The host's own come first."""
    spaces, values = snapshot.facts("netns"), snapshot.facts("sysctl_net")
    if not isinstance(spaces, NetnsFacts) or not isinstance(values, SysctlFacts):
        return ()
    known = [space for space in spaces.namespaces.values() if space.id in values.namespaces]
    return [
        Target({"key": key} if space.host else {"key": key, "netns": space.id}, f"{value}{_say_where(space)}")
        for space in sorted(known, key=lambda space: not space.host)
        for key, value in sorted(values.namespaces[space.id].items())
        if key not in COUNTS
    ]


def _say_where(space: Namespace) -> str:
    return "" if space.host else f" in {space.label}"


def plan(params: SysctlSet, snapshot: Snapshot) -> Plan | Refused:
    """Plan the new value, a check that it is set, and the undo to the old value."""
    value = collapse_blanks(params.value)
    fault = _check_syntax(params.key, value) or check_forbidden(params.key, "", value)
    if fault:
        return Refused(fault)
    found = require_facts_of_namespace(snapshot, params.netns, "sysctl_net", SysctlFacts)
    if isinstance(found, Refused):
        return found
    space, values = found
    old = _current_value(values, snapshot, space.id, params.key)
    if old is None:
        return Refused(
            f"{params.key} was not read {describe_place(space.label)}: the network namespace does not have it, or"
            f" netdiag does not read it{suggest_name(params.key, values.namespaces.get(space.id, {}))}"
        )
    sockets = require_facts(snapshot, "sockstat", SockstatFacts)
    if isinstance(sockets, Refused) and params.key in MEMORY_LIMITS:
        return sockets
    known = None if isinstance(sockets, Refused) else sockets
    old = collapse_blanks(old)
    fault = (
        _check_useful(params, space, old, value)
        or check_forbidden(params.key, old, value)
        or check_value(params.key, old, value, known)
    )
    return Refused(fault) if fault else _build_plan(params, space, (old, value), known, name_owner(space, snapshot))


def _check_syntax(key: str, value: str) -> str:
    if not KEY.fullmatch(key):
        return f"{key!r} is not a network setting: keys have dots and begin with net."
    if not VALUE.fullmatch(value):
        return f"{value!r} is not a valid value: use numbers or words with single spaces between them"
    return ""


def _check_useful(params: SysctlSet, space: Namespace, old: str, value: str) -> str:
    if old == value:
        return f"nothing to do: {params.key} is already {value} {describe_place(space.label)}"
    if params.persist and not space.host:
        return (
            f"{params.key} cannot be made persistent in {space.label}: its values are lost with the namespace; "
            "set it where the namespace is created (a pod's securityContext.sysctls, a container's --sysctl, a unit)"
        )
    return ""


def _current_value(values: SysctlFacts, snapshot: Snapshot, netns: str, key: str) -> str | None:
    """The current value. Those of single interfaces, and of forwarding in any namespace, come from their own probes."""
    known_value = values.namespaces.get(netns, {}).get(key)
    if known_value is not None:
        return known_value
    if name := RP_FILTER_KEY.fullmatch(key):
        filters = snapshot.facts("rp_filter")
        here = filters.namespaces.get(netns) if isinstance(filters, RpFilterFacts) else None
        return str(here.interfaces[name[1]]) if here and name[1] in here.interfaces else None
    if name := FORWARDING_KEY.fullmatch(key):
        forwarding = snapshot.facts("forwarding")
        router = forwarding.routers.get(netns) if isinstance(forwarding, ForwardingFacts) else None
        if router is not None:
            return str(int(router.forwards4)) if name[1] is None else "0" if name[1] in router.closed else None
    return None


def _build_plan(
    params: SysctlSet, space: Namespace, values: tuple[str, str], sockets: SockstatFacts | None, owner: str
) -> Plan:
    old, value = values
    enter, target = enter_namespace(space)
    # core/trends/drift.py finds the key and the label in these words
    read = HostCheck(about=f"{params.key} in {space.label}", argv=(*enter, "sysctl", "-n", params.key), expect=old)
    where = describe_place(space.label, space.id)
    risk, impact = describe_effect(params.key, old, value, sockets)
    title, does = _describe(params.key, old, value, sockets, owner)
    path, line = DROP_IN.format(params.key), f"{params.key} = {value}"
    file = HostCheck(about=path, argv=("sh", "-c", READ_FILE, "sh", path), expect="absent")
    forget: tuple[Argv, ...] = (("sh", "-c", REMOVE_FILE, "sh", path, line),)
    return Plan(
        steps=((*enter, "sysctl", "-w", f"{params.key}={value}"),),
        precondition=(*target, read, *([file] if params.persist else [])),
        inverse=((*enter, "sysctl", "-w", f"{params.key}={old}"), *(forget if params.persist else ())),
        verify=(*target, read.model_copy(update={"expect": value})),
        lasting=(("sh", "-c", WRITE_FILE, "sh", path, line),) if params.persist else (),
        lasts=(file.model_copy(update={"expect": line}),) if params.persist else (),
        risk=risk,
        summary=f"{params.key} {old} -> {value} {where}{f', also after a reboot ({path})' if params.persist else ''}",
        title=title,
        does=does,
        impact=impact,
        not_fixed="; ".join(_describe_limits(params, space, old, owner)),
        keep="" if params.persist else _describe_keeping(f"{params.key}={value}", space, owner),
        undo=_describe_undo(params, (value, old), where, sockets, owner),
    )


def _describe(key: str, old: str, new: str, sockets: SockstatFacts | None, owner: str) -> tuple[str, str]:
    page = sockets.limits.page_size if sockets and sockets.limits else 4_096
    return describe_setting(Setting(key, old, new, owner, (parse_numbers(old), parse_numbers(new)), page))


def _describe_undo(
    params: SysctlSet, values: tuple[str, str], where: str, sockets: SockstatFacts | None, owner: str
) -> Undo:
    old, new = values
    risk, impact = describe_effect(params.key, old, new, sockets)
    title, does = _describe(params.key, old, new, sockets, owner)
    file = f", and {DROP_IN.format(params.key)} is removed" if params.persist else ""
    return Undo(
        summary=f"{params.key} {old} -> {new} {where}{file}",
        title=title,
        does=does,
        impact=impact,
        not_fixed="; ".join(_list_texts(TAKES_EFFECT_LATER, params.key)),
        risk=risk,
    )


def _describe_limits(params: SysctlSet, space: Namespace, old: str, owner: str) -> list[str]:
    words = _list_texts((*TAKES_EFFECT_LATER, *NOT_FIXED), params.key)
    if params.key == SOMAXCONN and int(params.value) > int(old):
        words.append("servers that are already listening keep their current backlog until they are restarted")
    if params.persist:
        return [*words, "a file that is read later (/etc/sysctl.conf, 99-*.conf) still wins at the next boot"]
    return [*words, "lost after a reboot" if space.host else f"lost when {owner} is replaced"]


def _list_texts(table: tuple[tuple[str, str], ...], key: str) -> list[str]:
    return [text for pattern, text in table if fnmatchcase(key, pattern)]


def _describe_keeping(setting: str, space: Namespace, owner: str) -> str:
    """How to make the value persistent. In another namespace, its owner has to set it at every start."""
    if space.host:
        return f"Add {setting} to a file in /etc/sysctl.d."
    if space.pod:
        return f"Set {setting} in the pod's securityContext.sysctls."
    if space.container:
        return f"Start the container with --sysctl {setting}."
    return f"Set {setting} where {owner} is started."


def judge_undo(params: SysctlSet, done: Plan) -> Refused | None:
    """Refuse a rollback to a value that netdiag never sets."""
    reads = {check.argv[-1]: check.expect for check in done.precondition}
    why = check_forbidden(params.key, "", reads.get(params.key, ""))
    return Refused(why) if why else None


ACTION = Action(
    name="sysctl.set",
    title="Set a network sysctl",
    params=SysctlSet,
    reads=("netns", "sysctl_net"),
    plan=plan,
    judge_undo=judge_undo,
    may_read=("sockstat", "rp_filter", "forwarding"),
    judge_params=judge_setting,
    judge_offer=judge_offered_setting,
    guide=Guide(
        risk="low, medium or high, by the value",
        undo="the old value",
        example={"key": "net.ipv4.tcp_fin_timeout", "value": "30"},
        sets=frozenset({"value", "persist"}),
        known={"key": {key: limits for key in KEYS if (limits := describe_limits(key))}},
        read=read_typed,
        list_targets=list_settings,
    ),
)
