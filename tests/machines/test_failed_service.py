"""`path` names the failed systemd unit behind a refused port, and its fix brings the service back."""

import pytest

from tests.machines.controller import Netdiag
from tests.machines.machine import Machine

PORT_BY_UNIT = {"nginx.service": 80, "shop.service": 8123}
SHOP_UNIT = "[Service]\nExecStart=/usr/bin/gunicorn --bind :8123 wsgiref.simple_server:demo_app\n"


@pytest.mark.parametrize("unit", PORT_BY_UNIT)
def test_a_client_recovers_after_one_approval(machine: Machine, netdiag: Netdiag, unit: str) -> None:
    destination = f"{machine.address}:{PORT_BY_UNIT[unit]}"
    request = f"curl -fsS -m 5 -o /dev/null http://{destination}/"
    client = netdiag.controller
    machine.write("/etc/systemd/system/shop.service", SHOP_UNIT)
    machine.sh(f"systemctl daemon-reload; systemctl start {unit}")
    client.wait_until(request)
    machine.sh(f"systemctl kill --signal=KILL {unit}")
    machine.wait_until(f"systemctl is-failed {unit}")
    assert client.run(request).status == 7, "curl's status for a refused connection"

    report = netdiag.json("path", "web", destination)
    assert report["cause"]["id"] == "path-service-failed", report
    (proposal,) = netdiag.pending()
    result = netdiag.approve(proposal["change"])
    assert (result["state"], result["effect"]) == ("done", "resolved"), result
    assert machine.sh(f"systemctl is-active {unit}") == "active"
    assert client.run(request).status == 0


def test_no_start_is_proposed_for_a_stopped_service_that_systemd_lists_as_failed(
    machine: Machine, netdiag: Netdiag
) -> None:
    command = """sh -c 'trap "exit 143" TERM; gunicorn --bind :8124 wsgiref.simple_server:demo_app & wait'"""
    unit = f"[Service]\nExecStart=/bin/{command}\n[Install]\nWantedBy=multi-user.target\n"
    machine.write("/etc/systemd/system/billing.service", unit)
    machine.sh("systemctl enable --now billing")
    machine.wait_until("ss -Hltn sport = :8124 | grep .")
    machine.sh("systemctl disable --now billing; systemctl is-failed billing")

    report = netdiag.json("path", "web", f"{machine.address}:8124")
    assert report["summary"].endswith("billing.service was stopped and is disabled"), report
    assert netdiag.pending() == []
