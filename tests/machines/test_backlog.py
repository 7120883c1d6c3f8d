"""One card and one approval end an accept queue overflow of each real server, as its clients see it."""

from dataclasses import replace

import pytest

from tests.machines.backlog_servers import SERVERS, find_cause, read_backlog, start_stalling
from tests.machines.clients import clients
from tests.machines.controller import Netdiag
from tests.machines.machine import Machine


@pytest.mark.parametrize("name", SERVERS)
def test_one_approval_ends_the_overflow(machine: Machine, netdiag: Netdiag, name: str) -> None:
    server = SERVERS[name]
    unit = start_stalling(machine, server)
    with clients(machine, 8080, rate=server.rate, **server.client) as load:
        load.wait_for_failure()
        report = netdiag.diagnose(machine, "listen-queue", "unix-queue")
        assert report["proposals"], report
        cause = find_cause(report)
        (fix,) = report["proposals"]
        assert cause["scope"]["process"].startswith(server.process)
        assert cause["evidence"]["unit"] == unit
        assert fix["summary"].partition(", then ")[2].startswith(f"restart {server.restarts or unit}")
        result = netdiag.approve(fix["change"])
        assert (result["state"], result["effect"]) == ("done", "resolved"), result
        assert netdiag.pending() == []
        assert read_backlog(machine, server) in server.backlog
        assert set(load.measure(6).outcomes) == {"ok"}


def test_a_rollback_lowers_somaxconn_and_leaves_the_server_running(machine: Machine, netdiag: Netdiag) -> None:
    server = SERVERS["nginx"]
    start_stalling(machine, server)
    with clients(machine, 8080, rate=server.rate) as load:
        load.measure(2)
        (fix,) = netdiag.diagnose(machine, "listen-queue")["proposals"]
        netdiag.approve(fix["change"])
    invocation_id = machine.sh("systemctl show -p InvocationID nginx")
    assert netdiag.cli("revert", fix["change"]).status == 0
    (rollback,) = netdiag.pending()
    assert netdiag.approve(rollback["change"])["state"] == "done"
    assert machine.sh("sysctl -n net.core.somaxconn") == "128"
    assert (read_backlog(machine, server), machine.sh("systemctl show -p InvocationID nginx")) == (4096, invocation_id)


def test_a_server_that_started_before_somaxconn_was_raised_is_only_restarted(
    machine: Machine, netdiag: Netdiag
) -> None:
    server = SERVERS["redis"]
    start_stalling(machine, server)
    machine.sh("sysctl -w net.core.somaxconn=4096")
    refusal = netdiag.cli("propose", "web", "service.reload", "unit=redis-server", "--reason=test")
    assert "CanReload=no" in refusal.text
    with clients(machine, 8080, rate=server.rate, **server.client) as load:
        load.wait_for_failure()
        (fix,) = netdiag.diagnose(machine, "listen-queue")["proposals"]
        assert fix["commands"] == [["systemctl", "restart", "redis-server.service"]]
        assert netdiag.approve(fix["change"])["effect"] == "resolved"
        assert set(load.measure(4).outcomes) == {"ok"}


BACKLOG_SETTINGS = {
    "nginx": ("sed -i s/4096/128/ /etc/nginx/conf.d/app.conf", "backlog=", "/etc/nginx/conf.d/app.conf:1"),
    "haproxy": ("echo ' backlog 128' >>/etc/haproxy/haproxy.cfg", "backlog in", "/etc/haproxy/haproxy.cfg:"),
    "php-fpm": ("sed -i 's/= 4096/= 128/' /etc/php/*/fpm/pool.d/www.conf", "listen.backlog", "pool.d/www.conf:"),
    "gunicorn": ("echo 'backlog = 128' >/srv/gunicorn.conf.py", "--backlog", "/srv/gunicorn.conf.py:1"),
    "redis": ("sed -i 's/^tcp-backlog .*/tcp-backlog 128/' /etc/redis/redis.conf", "tcp-backlog", "redis.conf:"),
    "socket unit": ("echo Backlog=128 >>/etc/systemd/system/app.socket", "Backlog=", "app.socket"),
}


@pytest.mark.parametrize("name", BACKLOG_SETTINGS)
def test_nothing_is_proposed_when_the_server_itself_asks_for_no_more_than_somaxconn(
    machine: Machine, netdiag: Netdiag, name: str
) -> None:
    edit, setting, source = BACKLOG_SETTINGS[name]
    server = replace(SERVERS[name], set_up=f"{SERVERS[name].set_up}\n{edit}")
    start_stalling(machine, server)
    with clients(machine, 8080, rate=server.rate, **server.client) as load:
        load.wait_for_failure()
        report = netdiag.diagnose(machine, "listen-queue", "unix-queue")
    cause = find_cause(report)
    assert report["proposals"] == []
    assert source in cause["evidence"]["limited_by"]
    assert setting in cause["by_hand"][0]["say"]
    commands = [step["run"] for finding in report["findings"] for step in finding["by_hand"] if step["run"]]
    commands += cause["inspect"]
    for command in commands:
        assert machine.sh(command.removeprefix("watch -n 0.2 ")), command  # watch needs a terminal


def test_nginx_applies_a_changed_backlog_at_a_reload_but_not_a_raised_somaxconn(machine: Machine) -> None:
    server = SERVERS["nginx"]
    start_stalling(machine, server)
    machine.sh("sysctl -w net.core.somaxconn=4096; systemctl reload nginx; sleep 4")
    assert read_backlog(machine, server) == 128
    machine.sh("sed -i s/4096/2048/ /etc/nginx/conf.d/app.conf; systemctl reload nginx; sleep 4")
    assert read_backlog(machine, server) == 2048
