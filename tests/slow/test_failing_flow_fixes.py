"""A failing flow is used to find and verify a fix, both on a real IPVS director and after an MTU change."""

from pathlib import Path

import pytest

from bot.core.change.approval import ChangeState, Effect
from bot.core.path.question import parse_question
from netdiag_demo import Fleet
from netdiag_demo.fleet import faults
from tests.lab.app import PEOPLE, REQUESTER, get_proposal, open_lab_app

SHELL_PRELUDE = """mkdir -p /run/field; cd /run/field; . /etc/netdiag-demo/env; PATH=/usr/sbin:/usr/bin:/sbin:/bin
run() { "$@" </dev/null >/dev/null 2>&1 & }
at() { nsenter -t $(cat api.pid) -n "$@"; }"""
# The peer drops frames above 1400 bytes but advertises a full MSS, like a server behind a tunnel that sends no ICMP.
SET_UP_PEER = """run unshare -n sleep 600; echo $! >api.pid; sleep 1
ip link add vapi up mtu 1400 type veth peer name eth0 mtu 1400 netns $(cat api.pid)
ip addr add 10.80.0.1/24 dev vapi; ethtool -K vapi tso off gso off
at sh -c 'ip link set eth0 up; ip addr add 10.80.0.2/24 dev eth0; ip route add 10.80.0.1 dev eth0 advmss 1460'
run nsenter -t $(cat api.pid) -n $PYTHON -m http.server 80"""
CLIENT = """
import contextlib, threading, time, urllib.request
def upload():
    with open("/run/field/uploads", "a") as log:
        try:
            urllib.request.urlopen(urllib.request.Request("http://10.80.0.2/", headers={"X": "x" * 5000}), timeout=8)
            print("ok", file=log)
        except OSError:
            print("failed", file=log)
for _ in range(600):
    threading.Thread(target=upload).start()
    time.sleep(0.5)
"""


@pytest.mark.needs("fleet:ipvs")
async def test_path_blames_the_directors_entry_for_a_stale_real_server(tmp_path: Path) -> None:
    async with (
        Fleet.up(tmp_path / "fleet", hosts=0, parts=["ipvs"], people=PEOPLE) as fleet,
        open_lab_app(fleet, tmp_path / "state") as lab,
        faults.active_fault(fleet, "stale-real-server"),
    ):
        question = parse_question("client-1", fleet.fill("@NET@.220:6379"))
        report = await lab.app.operations.trace_path(question, REQUESTER, lambda _: None)
        assert report.cause is not None, report.summary
        assert (report.broken_at, report.cause.id) == ("lb-1", "path-real-server-closed"), report.summary
        (fix,) = report.proposals
        record = await lab.approve_and_apply(fix)
        assert (fix.action, record.state, record.effect) == ("ipvs.prune", ChangeState.DONE, Effect.RESOLVED), record


@pytest.mark.needs("fleet")
async def test_mtu_change_is_reverted_and_verified_by_the_flow(tmp_path: Path) -> None:
    async with (
        Fleet.up(tmp_path / "fleet", hosts=1, people=PEOPLE) as fleet,
        open_lab_app(fleet, tmp_path / "state") as lab,
    ):

        async def sh(script: str, *args: str) -> str:
            return await fleet.sh("node-1", f"{SHELL_PRELUDE}\n{script}", *args, within=60)

        async def upload() -> set[str]:
            return set((await sh("sleep 9; : >uploads; sleep 3; cat uploads")).split())

        await sh(SET_UP_PEER)
        await sh('sleep 2; run $PYTHON -c "$1"', CLIENT)
        assert await upload() == {"ok"}
        await lab.diagnose("node-1")
        await sh("ip link set vapi mtu 1500")
        assert await upload() == {"failed"}
        report = await lab.diagnose("node-1")
        record = await lab.approve_and_apply(get_proposal(report, "connections-failing", "link.set"))
        assert record.effect is Effect.RESOLVED, record.effect_note
        assert (await sh("cat /sys/class/net/vapi/mtu"), await upload()) == ("1400", {"ok"})


# The sender notices a drop at its own veth, and does not back off. This one happens behind a bridge.
SET_UP_BLACK_HOLE = """run unshare -n sleep 600; echo $! >api.pid; sleep 1
ip link add vapi up gso_max_segs 1 type veth peer name outer netns $(cat api.pid); ip addr add 10.80.0.1/24 dev vapi
at sh -ec 'ip link add br0 up type bridge; ip link add inner mtu 1400 type veth peer name eth0 mtu 1500
  ip link set outer master br0 up; ip link set inner master br0 up
  echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore; ip addr add 10.80.0.2/24 dev eth0; ip link set eth0 up'
run nsenter -t $(cat api.pid) -n $PYTHON -m http.server 80
until at ss -Hltn | grep -q .; do sleep 0.2; done"""
STALLING_CLIENTS = """
import socket, time
connections = [socket.create_connection(("10.80.0.2", 80)) for _ in range(3)]
for connection in connections:
    connection.send(b"x" * 5000)
while open("/proc/sys/net/ipv4/tcp_mtu_probing").read() == "0\\n":
    time.sleep(0.05)
connections.append(socket.create_connection(("10.80.0.2", 80)))
connections[-1].send(b"x" * 5000)
time.sleep(600)
"""
"""Three uploads stall, and another one starts after the fix."""
BACKED_OFF_SOCKETS = "ss -Htno state established | grep -cE 'timer:.on,[^,]*,([89]|1[0-9])'"


@pytest.mark.needs("fleet", "ping")
async def test_sockets_that_are_still_backing_off_do_not_count_against_a_fix(tmp_path: Path) -> None:
    async with (
        Fleet.up(tmp_path / "fleet", hosts=1, people=PEOPLE) as fleet,
        open_lab_app(fleet, tmp_path / "state") as lab,
    ):

        async def sh(script: str, *args: str) -> str:
            return await fleet.sh("node-1", f"{SHELL_PRELUDE}\n{script}", *args, within=120)

        await sh(SET_UP_BLACK_HOLE)
        await sh('run $PYTHON -c "$1"', STALLING_CLIENTS)
        await sh(f"until [ $({BACKED_OFF_SOCKETS}) -ge 3 ]; do sleep 1; done")
        report = await lab.diagnose("node-1", "mtu")
        record = await lab.approve_and_apply(get_proposal(report, "pmtu-black-hole", "sysctl.set"))
        assert record.effect is Effect.RESOLVED, record.effect_note
        assert "3 connections from before the change may still be affected" in record.effect_note
