"""The log of a service in a real systemd sandbox is searched, and only once."""

import re

import pytest

from tests.machines.controller import Netdiag
from tests.machines.machine import Machine

SERVER = """#!/bin/sh
exec >>/var/log/shop/error.log
echo "$(date -Is) connect to 10.7.0.2:5432: Connection refused"
exec sleep 1000
"""


@pytest.mark.parametrize(
    ("sandbox", "log"),
    [
        ("-p User=www-data -p BindPaths=/srv/log:/var/log", "/proc/PID/root/var/log/shop/error.log"),
        ("-p User=www-data -p ProtectSystem=strict -p LogsDirectory=shop", "/var/log/shop/error.log"),
        ("-p DynamicUser=yes -p LogsDirectory=shop", "/var/log/private/shop/error.log"),
    ],
)
def test_a_sandboxed_service_has_its_log_searched(machine: Machine, netdiag: Netdiag, sandbox, log) -> None:
    machine.write("/usr/local/bin/shop", SERVER)
    machine.sh("chmod 755 /usr/local/bin/shop; install -d -o www-data /srv/log/shop")
    machine.sh(f"systemd-run --unit=shop {sandbox} /usr/local/bin/shop")
    machine.wait_until("pgrep -xf 'sleep 1000'")
    (host,) = netdiag.json("show", machine.name, "logs", "10.7.0.2")["hosts"]
    found = [(re.sub(r"^/proc/\d+/", "/proc/PID/", row["section"]), row["count"]) for row in host["rows"]]
    assert found == [(log, 1)]
