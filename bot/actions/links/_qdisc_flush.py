"""Works out the `tc` commands that empty an interface's qdiscs, for kernels where a txqueuelen change no longer does.

Linux has no flush command. Taking the link down would work, but it deletes routes and IPv6 addresses. So each qdisc is
either replaced with an identical one, or its limit is lowered for a moment, which drops the excess packets.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from bot.probes.qdisc import Qdisc

DEFAULT_HANDLE = "0:"
"""The handle of a qdisc that the kernel created. `tc` cannot change such a qdisc, so it has the default options."""

QDISC_OPTIONS = re.compile(r"[A-Za-z0-9_.+ -]{0,200}")

TRIMMED_KINDS = frozenset({"fq_codel", "fq", "codel"})
"""Kinds that drop the packets above a new limit, and keep the options that a change does not name."""

RECREATED_KINDS = frozenset({"pfifo_fast", "pfifo", "bfifo"})
"""Kinds without filters whose whole configuration `tc` prints."""

_COUNT_BACKLOG = (
    """n=$(tc -s qdisc show dev "$1" | awk '/^qdisc/ { root = / root / } root && $1 == "backlog" { print $3 + 0 }')"""
)
READ_BACKLOG = _COUNT_BACKLOG + '; [ "$n" -le "$2" ] && echo "at most $2 packets" || echo "$n packets"'
"""sh: prints whether the root qdisc of interface $1, which counts its children too, holds more than $2 packets."""

# Lowering a limit can crash older kernels while the driver has requeued packets (CVE-2025-37992). They never get past
# this line, because the txqueuelen change has already emptied their queues.
_STOP_IF_EMPTIED = _COUNT_BACKLOG + '; [ "$n" -gt "$2" ] || exit 0; '
RUN_TC = _STOP_IF_EMPTIED + 'shift 2; printf "%s\\n" "$@" | tc -force -batch -'
"""sh: runs the tc commands from $3 on in one process. With -force, a failed one does not skip the one that restores."""

RECREATE_TBF = _STOP_IF_EMPTIED + (
    """limit=$(tc -r qdisc show dev "$1" | sed -n 's/^qdisc tbf .* root .* limit \\([^ ]*\\).*/\\1/p'); """
    '[ -n "$limit" ] && printf "%s\\n" "$3" "$4 limit $limit" | tc -force -batch -'
)
"""sh: runs the tc commands $3 and $4, adding the root tbf's limit to $4. Without -r, tc prints a latency instead, which
overflows at the low rate of a stalled shaper."""

REPLACE_HTB_QUEUES = _STOP_IF_EMPTIED + (
    """tc class show dev "$1" | awk -v d="$1" '$2 == "htb" && / prio / && !/ leaf / { at = " dev " d " parent " $3; """
    """print "qdisc add" at " pfifo"; print "qdisc del" at }' | tc -batch -"""
)
"""sh: attaches a qdisc to each htb leaf class that has none, and deletes it. htb then creates a new built-in queue."""


@dataclass(frozen=True, slots=True)
class Flush:
    """The commands for one or more qdiscs.

    `expected_before` and `expected_after` are text that `tc qdisc show` must print then.
    """

    commands: tuple[str, ...]
    expected_before: tuple[str, ...]
    expected_after: tuple[str, ...]
    remaining_packets: int = 0
    """Packets that may remain: the lowest limit is 1."""
    caveat: str = ""
    script: str = RUN_TC
    """The shell script that runs the commands. Its first arguments are the device and the backlog that may remain."""


def plan_flushes(device: str, queues: Sequence[Qdisc], default_kind: str) -> list[Flush]:
    """Plan a flush for each of the device's non-empty `queues`, skipping kinds that cannot be flushed safely."""
    if all(queue.handle == DEFAULT_HANDLE and queue.parent.startswith(("root", ":")) for queue in queues):
        return [_plan_default_replacement(device, queues, default_kind)]
    flushes = (_plan_leaf_flush(device, queue) for queue in queues if queue.qlen)
    return [flush for flush in flushes if flush is not None]


def _plan_default_replacement(device: str, queues: Sequence[Qdisc], default_kind: str) -> Flush:
    """Replace the kernel's own root qdisc, or its mq with all children, which `tc` cannot address one by one."""
    kind = queues[0].kind
    root_selector = f"dev {device} root"
    expected_before = tuple(_format_show_prefix(queue) for queue in queues)
    if kind == default_kind:
        return Flush(
            (f"qdisc replace {root_selector} pfifo", f"qdisc del {root_selector}"), expected_before, expected_before
        )
    # Deleting the root would attach net.core.default_qdisc, which has changed since the interface came up.
    if queues[0].parent == "root":
        commands = [f"qdisc replace {root_selector} {kind}"]
    else:
        commands = [f"qdisc replace {root_selector} handle 1: mq"]
        commands += [f"qdisc replace dev {device} parent 1{queue.parent} {queue.kind}" for queue in queues]
    return Flush(tuple(commands), expected_before, (f"qdisc {kind} ",), caveat="the qdiscs may get new handles")


def _plan_leaf_flush(device: str, queue: Qdisc) -> Flush | None:
    selector = f"dev {device} {_format_parent(queue)}"
    show_prefix = _format_show_prefix(queue)
    if queue.handle == DEFAULT_HANDLE:
        expected_after = (f"qdisc {queue.kind} ",)
        return Flush(
            (f"qdisc replace {selector} {queue.kind}",),
            (show_prefix,),
            expected_after,
            caveat="the qdiscs may get new handles",
        )
    qdisc_spec = f"{selector} handle {queue.handle} {queue.kind}"
    if queue.kind in TRIMMED_KINDS and queue.limit:
        expected_limit_output = (f"{show_prefix}limit {queue.limit}p ",)
        return Flush(
            (f"qdisc change {qdisc_spec} limit 1", f"qdisc change {qdisc_spec} limit {queue.limit}"),
            expected_limit_output,
            expected_limit_output,
            1,
        )
    if queue.kind in RECREATED_KINDS and QDISC_OPTIONS.fullmatch(queue.spec):
        # A replacement of the same kind would only change the options, so another kind goes in between.
        temporary_kind = "bfifo" if queue.kind == "pfifo" else "pfifo"
        options = f"limit {queue.limit}" if queue.kind == "pfifo" else queue.spec
        commands = (f"qdisc replace {selector} {temporary_kind}", f"qdisc replace {qdisc_spec} {options}".strip())
        expected_output = (show_prefix + queue.spec,)
        return Flush(commands, expected_output, expected_output)
    if queue.kind == "tbf" and queue.parent == "root" and QDISC_OPTIONS.fullmatch(queue.spec):
        options = re.sub(r" (lat|limit) \S+", "", queue.spec)
        commands = (f"qdisc replace {selector} pfifo", f"qdisc replace {qdisc_spec} {options}")
        caveat = "the rate and burst of tbf are restored as tc prints them, which may be rounded"
        return Flush(commands, (show_prefix + queue.spec,), (show_prefix,), caveat=caveat, script=RECREATE_TBF)
    if queue.kind == "htb":
        return Flush((), (show_prefix,), (show_prefix,), script=REPLACE_HTB_QUEUES)
    return None


def _format_parent(queue: Qdisc) -> str:
    return "root" if queue.parent == "root" else f"parent {queue.parent}"


def _format_show_prefix(queue: Qdisc) -> str:
    return f"qdisc {queue.kind} {queue.handle} {_format_parent(queue)} "
