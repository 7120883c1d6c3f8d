"""`path`, sweeps and diagnoses name the systemd unit that has failed, and a fix brings it back."""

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


def test_sweeps_report_only_the_services_that_should_be_running(machine: Machine, controller: Machine) -> None:
    netdiag = Netdiag(controller)
    netdiag.add(machine, gate=True)

    def sweep():
        netdiag.cli("sweep", "fleet", "--once")

    def list_down():
        findings = [finding for finding in netdiag.diagnose(machine)["findings"] if finding["id"] == "service-down"]
        return {finding["scope"]["program"]: finding["severity"] for finding in findings}

    names = ("stopped", "killed", "retired", "deployed", "moved")
    for port, name in enumerate(names, 8200):
        unit = f"[Service]\nExecStart=/usr/bin/python3 -m http.server {port}\n[Install]\nWantedBy=multi-user.target\n"
        machine.write(f"/etc/systemd/system/{name}.service", unit)
    machine.sh(f"systemctl enable --now {' '.join(names)}; systemd-run -u temporary python3 -m http.server 8205")
    machine.wait_until("[ $(ss -Hltn | grep -c :820) = 6 ]")
    sweep()
    sweep()
    machine.sh("systemctl stop stopped deployed temporary; systemctl kill -s KILL killed")
    machine.sh("sed -i s/8204/8304/ /etc/systemd/system/moved.service; systemctl disable --now retired")
    machine.sh("systemctl restart moved")
    machine.wait_until("ss -Hltn | grep -q :8304")
    assert list_down() == dict.fromkeys(("stopped", "killed", "deployed"), "info")
    machine.sh("systemctl start deployed")
    sweep()
    assert list_down() == dict.fromkeys(("stopped", "killed"), "critical")

    machine.sh("echo allow service.restart host >>/etc/netdiag/limits")
    machine.sh("sed -i 's|^ExecStart=.*|ExecStart=/bin/sleep 999|' /etc/systemd/system/killed.service")
    machine.sh("systemctl daemon-reload")
    proposals = netdiag.diagnose(machine)["proposals"]
    approved = (netdiag.approve(proposal["change"]) for proposal in proposals)
    results = {result["with"]["unit"]: result for result in approved}
    assert results["stopped.service"]["state"] == "done", results
    assert controller.run(f"curl -fsS -m 5 -o /dev/null http://{machine.address}:8200/").status == 0
    assert results["killed.service"]["effect"] != "resolved", "it runs, but has not opened its port"
    assert list_down() == {"killed": "critical"}
    assert not netdiag.diagnose(machine)["proposals"], "another restart would not help"


@pytest.mark.parametrize(
    ("directive", "reason", "cure"),
    [
        ("listen 10.99.0.1:8125", "still does not have that address", "ip address add 10.99.0.1/32 dev lo"),
        ("listen shop-1:8125", "host not found", "echo 127.0.0.1 shop-1 >>/etc/hosts"),
        ("listen 22", "that port is still in use", ""),
        ("lisen 8125", '"unknown directive" while starting', "sleep 3; rm /etc/nginx/conf.d/shop.conf"),
    ],
)
def test_a_restart_is_proposed_only_once_the_logged_reason_is_gone(machine, netdiag, directive, reason, cure):
    machine.write("/etc/nginx/conf.d/shop.conf", f"server {{ {directive}; }}\n")
    machine.sh("systemctl stop nginx; ! systemctl start nginx")
    report = netdiag.json("path", "web", f"{machine.address}:80")
    assert reason in report["summary"]
    assert report["proposals"] == []
    if cure:
        machine.sh(cure)
        (proposal,) = netdiag.json("path", "web", f"{machine.address}:80")["proposals"]
        assert netdiag.approve(proposal["change"])["effect"] == "resolved"


def install_unit(machine: Machine, name: str, *settings: str) -> None:
    lines = ("[Service]", *settings, "[Install]", "WantedBy=multi-user.target", "")
    machine.write(f"/etc/systemd/system/{name}.service", "\n".join(lines))


def test_a_failed_unix_server_is_down_and_a_starting_unit_is_not(machine: Machine, controller: Machine) -> None:
    netdiag = Netdiag(controller)
    netdiag.add(machine, gate=True)
    wait = "[ ! -e /run/deployed ] || sleep 600"
    server = "/usr/bin/gunicorn wsgiref.simple_server:demo_app --bind"
    install_unit(machine, "migrating", f"ExecStartPre=/bin/sh -c '{wait}'", f"ExecStart={server} :8210")
    install_unit(machine, "loading", "Type=notify", f"ExecStart=/bin/sh -c '{wait}; exec {server} :8211'")
    install_unit(machine, "queued", f"ExecStart={server} :8212", "[Unit]", "After=migrating.service")
    for name in ("restarted", "stopped"):
        install_unit(machine, name, f"ExecStart={server} unix:/run/{name}.sock")
    php = machine.sh("cd /lib/systemd/system; basename php*-fpm.service .service")
    machine.sh(f"systemctl enable --now migrating loading queued restarted stopped {php}")
    machine.wait_until("[ $(ss -Hltx | grep -cE ':821|/run/(restarted|stopped|php/)') = 6 ]")
    netdiag.cli("sweep", "fleet", "--once")
    netdiag.cli("sweep", "fleet", "--once")
    machine.sh(f"sed -i 's/^pm = .*/pm = typo/' /etc/php/*/fpm/pool.d/www.conf; ! systemctl restart {php}")
    machine.wait_until(f"systemctl is-failed {php}")
    machine.sh("systemctl stop stopped; systemctl restart restarted")
    machine.sh("touch /run/deployed; systemctl --no-block restart migrating loading queued")
    machine.wait_until("ss -Hlx | grep /run/restarted.sock && ! ss -Hltn | grep :821")
    netdiag.cli("sweep", "fleet", "--once")

    host = netdiag.diagnose(machine)
    states = {
        finding["scope"]["program"]: (finding["severity"], finding["evidence"]["state"])
        for finding in host["findings"]
        if finding["id"] == "service-down"
    }
    assert states.pop("stopped")[0] == "info"
    assert states == {
        php: ("critical", "has failed (status 78)"),
        "migrating": ("info", "is starting"),
        "loading": ("info", "is starting"),
        "queued": ("info", "is waiting for another unit to start"),
    }


def test_a_first_diagnosis_names_only_the_units_in_a_crash_loop(machine: Machine, controller: Machine) -> None:
    netdiag = Netdiag(controller)
    netdiag.add(machine, gate=True)
    settings_by_unit = {
        "mostly-up": ("ExecStart=/bin/sh -c 'sleep 4; exit 3'",),
        "mostly-down": ("ExecStart=/bin/false", "RestartSec=4"),
        "periodic": ("ExecStart=/bin/sleep 4",),
        "recycled": ("ExecStart=/bin/sleep 600", "RuntimeMaxSec=4"),
        "recovered": ("ExecStart=/bin/sh -c 'echo >>/run/tries; [ $(wc -l </run/tries) -gt 3 ] && exec sleep 600'",),
    }
    for name, settings in settings_by_unit.items():
        install_unit(machine, name, "Restart=always", *settings)
    machine.sh(f"systemctl start {' '.join(settings_by_unit)}")
    machine.wait_until("[ $(systemctl show --value -p NRestarts mostly-up) -ge 4 ]")
    assert machine.sh("systemctl show --value -p NRestarts recovered") == "3"

    host = netdiag.diagnose(machine)
    exits = {finding["scope"]["program"]: finding["evidence"]["last_exit"] for finding in host["findings"]}
    assert exits == {"mostly-up": "status 3", "mostly-down": "status 1"}
    assert (host["undecided"], host["proposals"]) == ([], [])
