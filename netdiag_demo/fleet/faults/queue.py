"""Faults of transmit queues and links: a stuck queue, a slow but working queue, and a flapping link."""

from typing import Final

from netdiag_demo.fleet.faults.fault import InjectedFault, ScriptStep, SupervisorCommand

FAULTS: Final = (
    InjectedFault(
        "stuck-queue",
        "queue",
        "queue-1",
        "thousands of sockets in use that no process owns; a leaf queue of eth1 whose backlog does not shrink",
        inject=(
            ScriptStep(
                "queue-1",
                """\
tc qdisc show dev eth1 | grep -q tbf || {
    load neighbour pinned @BACK@.2 9 1
    unload neighbour
    for _ in 1 2 3 4 5 6 7 8 9 10; do
        ip neigh show @BACK@.2 dev eth1 | grep -q lladdr && break
        sleep 0.1
    done
    ip neigh replace @BACK@.2 lladdr "$(ip neigh show @BACK@.2 dev eth1 | sed 's/.*lladdr \\([^ ]*\\).*/\\1/')" \
        dev eth1 nud permanent
    tc qdisc replace dev eth1 root tbf rate 8bit burst 1600 limit 480000
}
load stuck-queue pinned @BACK@.2 9 3000
""",
            ),
        ),
        heal=(
            ScriptStep(
                "queue-1",
                """\
unload stuck-queue
tc qdisc del dev eth1 root 2>/dev/null || :
ip neigh del @BACK@.2 dev eth1 2>/dev/null || :
""",
            ),
        ),
    ),
    InjectedFault(
        "slow-queue",
        "queue",
        "queue-1",
        "a leaf queue of eth1 that always has a few packets but sends them",
        inject=(
            ScriptStep(
                "queue-1",
                """\
tc qdisc show dev eth1 | grep -q tbf || tc qdisc replace dev eth1 root tbf rate 64kbit burst 1600 limit 30000
load slow-queue trickle @BACK@.2 9 20
""",
            ),
        ),
        heal=(
            ScriptStep(
                "queue-1",
                """\
unload slow-queue
tc qdisc del dev eth1 root 2>/dev/null || :
""",
            ),
        ),
        harmless=True,
    ),
    InjectedFault(
        "link-flaps",
        "queue",
        "queue-1",
        "carrier_changes of eth1 rises: its link flaps",
        inject=(
            SupervisorCommand("start_recurring_fault", {"host": "queue-1", "kind": "carrier", "on": 0.5, "off": 0.5}),
        ),
        heal=(SupervisorCommand("stop_recurring_fault", {"host": "queue-1", "kind": "carrier"}),),
    ),
)
