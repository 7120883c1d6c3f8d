"""A diagnosis quotes the real journal for a service that is failing its clients, and stops once it has recovered."""

import time

import pytest

from tests.machines.clients import clients
from tests.machines.controller import Netdiag
from tests.machines.machine import Machine
from tests.machines.roots import RELEASES

NGINX = """
sed -i 's/worker_connections .*/worker_connections 8;/; s/^worker_processes .*/worker_processes 1;/
  s|error_log .*|error_log syslog:server=unix:/dev/log warn;|' /etc/nginx/nginx.conf
echo 'server { listen 8080; location / { proxy_pass http://127.0.0.1:8080; } }' >/etc/nginx/conf.d/app.conf
systemctl start nginx
"""
HAPROXY = """
cat >>/etc/haproxy/haproxy.cfg <<END
listen web
  bind :8080
  mode tcp
  option httpchk GET /missing
  server web-1 127.0.0.1:80 check inter 1s
END
systemctl start nginx haproxy
"""


def read_warnings(netdiag: Netdiag, machine: Machine) -> dict[str, str]:
    findings = netdiag.diagnose(machine)["findings"]
    return {finding["id"]: finding["summary"] for finding in findings if finding["severity"] != "info"}


def assert_recovered(netdiag, machine, load):
    assert load.measure(65).ok > 0  # consecutive searches of a log overlap by a minute
    # The messages between the previous diagnosis and the fix are reported once more, as an event.
    assert all("most recently" in summary for summary in read_warnings(netdiag, machine).values())
    assert read_warnings(netdiag, machine) == {}


def test_a_limit_in_the_journal_is_reported(machine: Machine, netdiag: Netdiag) -> None:
    machine.sh(NGINX)  # it proxies to itself, until it has no connections left
    with clients(machine, 8080, rate=5) as load:
        assert load.measure(2).ok == 0
        summary = read_warnings(netdiag, machine)["limit-logged"]
        assert "journal" in summary
        assert "worker_connections are not enough" in summary
        machine.sh("sed -i 's/proxy_pass [^;]*/return 200/' /etc/nginx/conf.d/app.conf; systemctl reload nginx")
        assert_recovered(netdiag, machine, load)


def test_an_old_message_explains_why_a_proxy_closes_its_connections(machine: Machine, netdiag: Netdiag) -> None:
    machine.sh(HAPROXY)
    time.sleep(15)
    with clients(machine, 8080, rate=5) as load:
        assert load.measure(2).ok == 0
        assert "Layer7 wrong status" in read_warnings(netdiag, machine)["server-closes-connections"]
        machine.sh("sed -i s,/missing,/, /etc/haproxy/haproxy.cfg; systemctl restart haproxy")
        assert_recovered(netdiag, machine, load)


@pytest.mark.parametrize("release", ["debian11", *RELEASES])
def test_the_newest_entries_of_a_busy_journal_are_read(machine: Machine, netdiag: Netdiag) -> None:
    """journalctl changed in systemd 254 which entries it selects, and these releases have 247, 252 and 257."""
    machine.sh("systemctl stop '*syslog*'")  # on Debian 11, rsyslog's copies would be named before the journal
    machine.sh("seq -f 'finished job %0200g' 1500 | logger -t worker")
    machine.sh("logger -t shop 'connect to 10.7.0.2:5432: Connection refused'; journalctl --sync")
    (host,) = netdiag.json("show", machine.name, "logs", "10.7.0.2")["hosts"]
    assert [row["count"] for row in host["rows"] if row["section"] == "journal"] == [1]
    assert any("journal" in gap for gap in host["unread"])
