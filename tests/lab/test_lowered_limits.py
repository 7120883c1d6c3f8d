"""A limit that was lowered from the kernel's default is restored with one approval, and real clients recover."""

from pathlib import Path

import pytest

from bot.core.change.approval import Effect
from netdiag_demo import Fleet
from tests.lab.app import PEOPLE, get_proposal, open_lab_app

pytestmark = pytest.mark.needs("fleet")

CLIENT = """
import socket, sys, time
family = socket.AF_INET6 if ":" in sys.argv[1] else socket.AF_INET
server, client = socket.socket(family, socket.SOCK_DGRAM), socket.socket(family, socket.SOCK_DGRAM)
server.bind((sys.argv[1], 0))
server.settimeout(0.1)
while True:
    client.sendto(bytes(30_000), server.getsockname())
    try:
        server.recv(65_535)
        print("ok", flush=True)
        time.sleep(0.1)
    except OSError:
        print("failed", flush=True)
"""
BREAK = """. /etc/netdiag-demo/env; PATH=/usr/sbin:/usr/bin:/sbin:/bin
ip link set lo mtu 1500
sysctl -qw "$1_low_thresh=8192" "$1_high_thresh=16384"
$PYTHON -c "$2" "$3" </dev/null >>/run/datagrams 2>&1 &"""


@pytest.mark.parametrize(
    ("prefix", "address", "finding"),
    [("net.ipv4.ipfrag", "127.0.0.1", "ip-fragments-lost"), ("net.ipv6.ip6frag", "::1", "ipv6-packets-lost")],
)
async def test_lowered_reassembly_limit_is_restored(prefix: str, address: str, finding: str, tmp_path: Path) -> None:
    async with (
        Fleet.up(tmp_path / "fleet", hosts=1, people=PEOPLE) as fleet,
        open_lab_app(fleet, tmp_path / "state") as lab,
    ):

        async def read_results() -> set[str]:
            return set((await fleet.sh("node-1", ": >/run/datagrams; sleep 2; cat /run/datagrams")).split())

        await fleet.sh("node-1", BREAK, prefix, CLIENT, address)
        assert await read_results() == {"failed"}
        report = await lab.diagnose("node-1")
        record = await lab.approve_and_apply(get_proposal(report, finding, "sysctl.set"))
        assert record.effect is Effect.RESOLVED, record.effect_note
        assert await read_results() == {"ok"}
