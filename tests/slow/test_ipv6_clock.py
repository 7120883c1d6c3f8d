"""The real chronyd and ntpd are queried on whichever loopback address they listen."""

import json
import shutil
from pathlib import Path
from typing import Any

import pytest

from tests.slow.capped import run_netdiag, write

pytestmark = pytest.mark.needs("root")

UNPRIVILEGED = "setpriv --bounding-set -sys_time --inh-caps -sys_time"
"""Without CAP_SYS_TIME, a daemon cannot set the machine's clock."""
CHRONY = "chronyd {} -x -U -u root 'local stratum 8' 'pidfile /run/chronyd.pid' 'bindcmdaddress /'"
NTP = "ntpd {} -c $PWD/ntp.conf -p /run/ntpd.pid"
CLIENTS = {"chronyd": "chronyc", "ntpd": "ntpq"}
NTP_CONF = "disable ntp\ndisable kernel\nrestrict 127.0.0.1\nrestrict ::1\nserver ::1\nserver 127.0.0.1\n"


def read_clock(directory: Path, daemon: str) -> dict[str, Any]:
    server = daemon.partition(" ")[0]
    for program in (server, CLIENTS[server]):
        if not shutil.which(program):
            pytest.skip(f"needs {program}")
    write(directory / "inventory/hosts.yaml", "hosts: {a: {transport: local}}\n")
    write(directory / "ntp.conf", NTP_CONF)
    result = run_netdiag(directory, "run", "a", "clock", "--format", "json", before=f"{UNPRIVILEGED} {daemon}; sleep 2")
    return json.loads(result.text)["hosts"][0]


@pytest.mark.parametrize("family", ["-4", "-6"])
@pytest.mark.parametrize("daemon", [CHRONY, NTP], ids=["chronyd", "ntpd"])
def test_a_time_daemon_that_listens_in_one_family_is_read(daemon: str, family: str, tmp_path: Path) -> None:
    host = read_clock(tmp_path, daemon.format(family))
    # chronyd is its own reference, and ntpd has no source yet
    assert [item["id"] for item in host["findings"]] == ([] if daemon == CHRONY else ["clock-unsynchronized"]), host
    assert ("clock-unsynchronized" in host["healthy"]) == (daemon == CHRONY), host


def test_a_chronyd_without_a_command_port_is_explained(tmp_path: Path) -> None:
    host = read_clock(tmp_path, f"{CHRONY.format('')} 'cmdport 0' allow")
    assert "is `cmdport 0` set?" in str(host["coverage"]), host
