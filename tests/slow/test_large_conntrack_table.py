"""On a router with a large conntrack table, one listing serves both probes that need its unreplied entries."""

import subprocess
import sys

import pytest

from benchmarks._namespace import ROOT
from bot.core.visit.program import compose_program, with_dependencies
from bot.probes import catalog
from bot.probes.tracked_flows.script import MAX_ENTRIES
from tests.probes.live import NONCE, UNSHARE

pytestmark = pytest.mark.needs("namespaces", "ss")

ROUTER = """
import subprocess, sys, time
from benchmarks._busy_host import bring_up_loopback
from benchmarks._router import start_routing
bring_up_loopback()
start_routing(int(sys.argv[1]))
client = subprocess.check_output(["pgrep", "-x", "sleep"], text=True).split()[0]
connect = "while :; do timeout 0.2 bash -c ': </dev/tcp/10.2.0.2/80'; done"
subprocess.Popen(["nsenter", "-t", client, "-n", "sh", "-c", connect], stdin=subprocess.DEVNULL)
time.sleep(4)
subprocess.run(["sh"])
"""


def test_failing_flows_gets_its_groups_from_the_listing_of_tracked_flows() -> None:
    probes = with_dependencies(["tracked_flows", "failing_flows"], catalog())
    own_listing = "list_conntrack 0 -u UNREPLIED | head"
    program = compose_program(probes, nonce=NONCE)
    assert own_listing in program
    argv = [*UNSHARE, sys.executable, "-c", ROUTER, str(MAX_ENTRIES + 1000)]
    stdin = program.replace(own_listing, "true | head").encode()
    result = subprocess.run(argv, input=stdin, cwd=ROOT, capture_output=True, timeout=200, check=True)
    assert b"\nflow 10.2.0.2 514 " in result.stdout
    assert b"\nunreplied tcp 10.2.0.2 80 " in result.stdout
