"""A flush leaves each qdisc configured as it was. `test_flush_on_real_kernels.py` shows that the commands work."""

import pytest

from bot.actions.links._qdisc_flush import READ_BACKLOG, RECREATE_TBF, REPLACE_HTB_QUEUES, RUN_TC, plan_flushes
from bot.probes.qdisc import Qdisc
from tests.support.action_cases import make_blank_facts
from tests.support.shell_code import run_shell


def queue(kind, handle="1:", parent="root", qlen=9, **fields):
    return make_blank_facts(Qdisc, kind=kind, handle=handle, parent=parent, qlen=qlen, **fields)


FLUSHES = {
    "the default": ([queue("fq_codel", "0:")], ["replace root pfifo", "del root"]),
    "an earlier default": ([queue("fq", "0:")], ["replace root fq"]),
    "an earlier default below mq": ([queue("fq", "0:", ":1")], ["replace root handle 1: mq", "replace parent 1:1 fq"]),
    "a default below a configured root": ([queue("fq_codel", "0:", "1:1")], ["replace parent 1:1 fq_codel"]),
    "a configured sibling": (
        [queue("fq_codel", "0:", ":1"), queue("netem", "2:", ":2")],
        ["replace parent :1 fq_codel"],
    ),
    "a limit": ([queue("fq", limit=50)], ["change root handle 1: fq limit 1", "change root handle 1: fq limit 50"]),
    "an unknown limit": ([queue("fq")], []),
    "an empty queue": ([queue("fq", limit=50, qlen=0)], []),
    "pfifo": (
        [queue("pfifo", limit=50, spec="limit 50p")],
        ["replace root bfifo", "replace root handle 1: pfifo limit 50"],
    ),
    "bfifo": ([queue("bfifo", spec="limit 9Kb")], ["replace root pfifo", "replace root handle 1: bfifo limit 9Kb"]),
    "bfifo with unknown options": ([queue("bfifo", spec="limit (unknown)")], []),
    "tbf": (
        [queue("tbf", spec="rate 8bit burst 2Kb lat 4s")],
        ["replace root pfifo", "replace root handle 1: tbf rate 8bit burst 2Kb"],
    ),
    "tbf with unknown options": ([queue("tbf", spec="rate (unknown)")], []),
    "tbf below the root": ([queue("tbf", "2:", "1:1", spec="rate 8bit")], []),
    "a kind that may have filters": ([queue("prio", limit=50)], []),
}


@pytest.mark.parametrize(("queues", "expected"), FLUSHES.values(), ids=FLUSHES)
def test_a_qdisc_is_flushed_only_if_it_can_be_restored(queues, expected):
    commands = [command for flush in plan_flushes("eth0", queues, "fq_codel") for command in flush.commands]
    assert commands == ["qdisc " + command.replace(" ", " dev eth0 ", 1) for command in expected]


TC = """
packets=6 limit='limit 9Kb'
tc() {
  case $1 in
    -s) printf 'qdisc %s\\n backlog 900b %sp requeues 0\\n' 'tbf 1: root refcnt 2' "$packets" 'pfifo 2: parent 1:1' 1 ;;
    -r) echo "qdisc tbf 1: root refcnt 2 rate 8bit $limit" ;;
    class) printf 'class htb %s rate 8bit\\n' '1:1 root' '1:2 parent 1:1 prio 0' '1:3 parent 1:1 leaf 3: prio 0' ;;
    *) echo "$*"; cat ;;
  esac
}
"""
SCRIPTS = {
    "a failure does not skip the restore": (RUN_TC, "", ["-force -batch -", "flush", "restore"]),
    "already emptied": (RUN_TC, "packets=5", []),
    "tbf keeps its limit": (RECREATE_TBF, "", ["-force -batch -", "flush", "restore limit 9Kb"]),
    "tbf without a limit": (RECREATE_TBF, "limit=", []),
    "tbf already emptied": (RECREATE_TBF, "packets=5", []),
    "only htb's built-in queues": (
        REPLACE_HTB_QUEUES,
        "",
        ["-batch -", "qdisc add dev eth0 parent 1:2 pfifo", "qdisc del dev eth0 parent 1:2"],
    ),
    "htb already emptied": (REPLACE_HTB_QUEUES, "packets=5", []),
    "a backlog that remains": (READ_BACKLOG, "", ["6 packets"]),
    "a backlog that is gone": (READ_BACKLOG, "packets=5", ["at most 5 packets"]),
}


@pytest.mark.parametrize(("script", "state", "output"), SCRIPTS.values(), ids=SCRIPTS)
def test_the_host_flushes_only_a_backlog_above_the_threshold(script, state, output):
    result = run_shell(f"{TC}{state}\n{script}", "eth0", 5, "flush", "restore")
    assert (result.stdout.splitlines(), result.stderr) == (output, "")
