"""The verdict on a real server, in every awk. `tests/lab/test_prune.py` checks the measurements on a real kernel."""

import shutil
import subprocess

import pytest

from bot.core.visit.scripts import read_script

JUDGE = read_script("bot.core.change.ipvs_use", "ipvs_use.judge.awk")
AWKS = [awk for awk in (["mawk"], ["gawk"], ["busybox", "awk"]) if shutil.which(awk[0])]
SERVICE, SERVER = "10.60.0.1:80", "10.62.0.2:80"
HANGING = ["TCP 00:58 SYN_RECV"] * 3
FLOW = ["UDP 04:59 UDP"]

# `grown` is the increase of Conns, InPkts, OutPkts, InBytes and OutBytes; `spare` is that of another server.
CASES = {
    "no traffic": ({}, "idle 0"),
    "listening": ({"test": "accepted"}, "listening 0"),
    "listening but drained": ({"test": "accepted", "row": "Masq 0 0 0"}, "idle 0"),
    "closed listener with an open connection": ({"test": "refused", "entries": ["TCP 14:59 ESTABLISHED"]}, "open 1"),
    "vanished host": ({"neighbor": "FAILED", "entries": ["TCP 14:59 ESTABLISHED"]}, "unreachable 0"),
    "firewall against the director": ({"test": "silent", "entries": ["TCP 01:30 TIME_WAIT"]}, "served 1"),
    "listening on the VIP only": ({"test": "refused", "row": "Route 1 0 0"}, "idle 0"),
    "failures after a success": ({"row": "Route 1 3 1", "entries": ["TCP 01:30 FIN_WAIT", *HANGING]}, "failing 3"),
    "a success after failures": ({"row": "Route 1 3 1", "entries": ["TCP 01:59 FIN_WAIT", *HANGING]}, "served 1"),
    "retransmitted SYNs": ({"grown": "3 9 0 540 0", "entries": HANGING}, "failing 3"),
    "refusals": ({"grown": "5 5 5 300 200", "entries": ["TCP 00:09 CLOSE"]}, "failing 1"),
    "connections that end with a reset": ({"grown": "5 20 9 999 999", "entries": ["TCP 00:09 CLOSE"]}, "packets 20"),
    "a persistent client": ({"row": "Masq 0 0 0", "entries": ["TCP 05:00 ASSURED"]}, "pinned 1"),
    "a table that is too large": ({"row": "Masq 1 7 0", "end": ""}, "open 7"),
    "ICMP errors": ({"kind": "-u", "test": "refused", "grown": "0 9 3 540 264", "entries": FLOW}, "refusing 0"),
    "replies despite a refusal": (
        {"kind": "-u", "test": "refused", "grown": "0 9 9 540 1800", "entries": FLOW},
        "flows 1",
    ),
    "a log server next to a dead one": (
        {"kind": "-u", "test": "silent", "grown": "0 3 0 180 0", "spare": "0 3 3 180 264", "entries": FLOW},
        "flows 1",
    ),
    "silent next to one that answers": (
        {"kind": "-u", "test": "silent", "grown": "0 3 0 180 0", "spare": "0 3 3 180 600", "entries": FLOW},
        "silent 0",
    ),
    "not in the table": ({"row": ""}, ""),
}


@pytest.mark.parametrize("awk", AWKS, ids=lambda awk: awk[0])
@pytest.mark.parametrize(("case", "verdict"), CASES.values(), ids=CASES)
def test_the_verdict_follows_from_counters_entries_and_the_test(awk, case, verdict) -> None:
    row = case.get("row", "Masq 1 0 0")
    lines = [
        f"before   -> {SERVER} 0 0 0 0 0",
        f"test {case.get('test', '')}",
        f"after   -> {SERVER} {case.get('grown', '0 0 0 0 0')}",
        f"after   -> 10.62.0.3:80 {case.get('spare', '0 0 0 0 0')}",
        f"neighbor 10.62.0.2 dev eth1 {case.get('neighbor', 'REACHABLE')}",
        "timeouts Timeout (tcp tcpfin udp): 900 120 300",
        *(f"entry {entry} 10.61.0.2:37920 {SERVICE} {SERVER}" for entry in case.get("entries", ())),
        case.get("end", "entry complete"),
        row and f"table   -> {SERVER} {row}",
    ]
    variables = ["-v", f"kind={case.get('kind', '-t')}", "-v", f"service={SERVICE}", "-v", f"server={SERVER}"]
    result = subprocess.run(
        [*awk, *variables, JUDGE], input="\n".join(lines), capture_output=True, text=True, timeout=30, check=False
    )
    assert (result.stdout.strip(), result.stderr, result.returncode) == (verdict, "", 0 if verdict else 1)
