"""A container whose server could not start again is left running."""

from tests.containers.advice import LIMITS_FILE, approve
from tests.containers.engine import VOLUMES

CONFIG_FILE = "/srv/web site.conf"
CONFIG = """
pid /tmp/nginx.pid;
events {}
http {
    access_log off;
    server { listen 80; return 200 first; }
}
"""
LIMITS = "allow read\nallow container.restart host\n"
FETCH = "curl -sS -m 10 http://127.0.0.1:8080/"


def request_restart(engine, netdiag):
    card = netdiag.cli("propose", "box", "container.restart", f"container={engine.label('web')}", "--reason=test")
    return " ".join(card.text.split())


def approve_pending(netdiag):
    (change,) = netdiag.pending()
    return approve(netdiag, change["change"])


def test_the_configuration_is_tested_with_the_containers_own_arguments(engine, netdiag):
    machine = engine.machine
    machine.write(LIMITS_FILE, LIMITS)
    machine.write(CONFIG_FILE, CONFIG)
    machine.write("/srv/docker-entrypoint.sh", '#!/bin/sh\nexec "$@"\n')
    machine.sh("chmod 755 /srv/docker-entrypoint.sh")
    mounts = " ".join(f"-v {volume}" for volume in VOLUMES)
    command = f"/srv/docker-entrypoint.sh /usr/sbin/nginx -c '{CONFIG_FILE}' -g 'daemon off;'"
    engine.cli(f"run -d --name web -p 8080:80 --tmpfs /var/lib/nginx {mounts} app {command}")
    engine.wait_for_listener("web", 80)

    machine.write(CONFIG_FILE, f"{CONFIG}s3cret;\n")
    assert f"{engine.program} exec web nginx -t" in request_restart(engine, netdiag)
    result = approve_pending(netdiag)
    assert result["state"] == "failed", result
    assert "so it was left running" in result["reason"]
    assert "s3cret" not in str(result)
    assert machine.sh(FETCH) == "first"

    machine.write(CONFIG_FILE, CONFIG.replace("first", "second"))
    request_restart(engine, netdiag)
    assert approve_pending(netdiag)["state"] == "done"
    assert machine.sh(FETCH) == "second"
