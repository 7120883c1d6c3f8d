"""Real servers whose accept queue can be filled."""

from dataclasses import dataclass, field

from tests.machines.machine import Machine

STALL_SCRIPT = """#!/bin/sh
# Stands in for slow storage: the unit's processes stop for 2 s out of every 3.
while :; do
    pids=$(cat "$(find /sys/fs/cgroup -path "*/$UNIT/cgroup.procs" | head -n 1)")
    kill -STOP $pids; sleep 2; kill -CONT $pids; sleep 1
    # Wait until fewer than ten connections are queued. PostgreSQL forks for each, which can take more than that second
    # on a busy machine. The remainder would then grow with each stall, and overflow any backlog.
    while ss -Hln $QUEUE | grep -qE 'LISTEN +[0-9]{2}'; do sleep 0.1; done
done 2>/dev/null
"""
APP = """
def app(environ, start):
    start("200 OK", [("Content-Length", "2")])
    return [b"ok"]
"""
SOCKET_ACTIVATED_APP = """
import socket
listener = socket.socket(fileno=3)
while True:
    client, _ = listener.accept()
    with client:
        try:
            client.recv(4096)
            client.sendall(b"HTTP/1.0 200 OK\\r\\n\\r\\n")
        except OSError:
            continue
"""
WRITE_SOCKET_UNIT = "printf '[Socket]\\nListenStream=8080\\n' >/etc/systemd/system/app.socket"
FPM = "$(basename /lib/systemd/system/php*-fpm.service)"
NGINX_TO_FPM = """
echo '<?php echo "ok";' >/srv/page.php
echo 'server { listen 8080; location / { include fastcgi_params; fastcgi_param SCRIPT_FILENAME /srv/page.php;
  fastcgi_pass unix:/run/php/pool.sock; } }' >/etc/nginx/conf.d/app.conf
sed -i 's|^listen = .*|listen = /run/php/pool.sock\\nlisten.backlog = 4096|' /etc/php/*/fpm/pool.d/www.conf
sed -i 's/worker_connections .*/worker_connections 4096;/; 1i worker_rlimit_nofile 8192;' /etc/nginx/nginx.conf
systemctl start nginx
"""


def write_service_command(command: str) -> str:
    return f"printf '[Service]\\nWorkingDirectory=/srv\\nExecStart={command}\\n' >/etc/systemd/system/app.service"


@dataclass(frozen=True)
class Server:
    set_up: str
    unit: str
    process: str
    backlog: range
    """The limit of its queue after the fix."""
    start: str = ""
    restarts: str = ""
    queue: str = "-t sport = :8080"
    rate: int = 150
    client: dict[str, str] = field(default_factory=dict)


SERVERS = {
    "nginx": Server(
        "echo 'server { listen 8080 backlog=4096; return 200 ok; }' >/etc/nginx/conf.d/app.conf",
        "nginx.service",
        "nginx",
        range(4096, 4097),
    ),
    "haproxy": Server(
        "printf 'frontend app\\n bind :8080\\n http-request return status 200\\n' >>/etc/haproxy/haproxy.cfg",
        "haproxy.service",
        "haproxy",
        range(4096, 4097),
    ),
    "php-fpm": Server(NGINX_TO_FPM, FPM, "php-fpm", range(4096, 4097), queue="-x src /run/php/pool.sock"),
    "gunicorn": Server(
        write_service_command("/usr/bin/gunicorn -b :8080 app:app"), "app.service", "gunicorn", range(2048, 2049)
    ),
    "postgresql": Server(
        """cd /etc/postgresql/*/main; printf "listen_addresses = '*'\\nport = 8080\\n" >>postgresql.conf""",
        "postgresql@$(ls /etc/postgresql)-main.service",
        "postgres",
        range(200, 245),
        rate=80,
        # A startup packet for protocol 0.0: the server answers with an error that names the protocol.
        client={"send": "\0\0\0\x08\0\0\0\0", "expect": "protocol"},
    ),
    "redis": Server(
        "sed -i 's/^bind .*/bind 0.0.0.0/; s/^port .*/port 8080/; s/^protected-mode .*/protected-mode no/' /etc/redis/redis.conf",  # noqa: E501
        "redis-server.service",
        "redis-server",
        range(511, 512),
        client={"send": "PING\r\n", "expect": "PONG"},
    ),
    "socket unit": Server(
        f"{WRITE_SOCKET_UNIT}; {write_service_command('/usr/bin/python3 activated.py')}",
        "app.service",
        "python3",
        range(4096, 4097),
        start="app.socket app.service",
        restarts="app.socket",
    ),
    "gunicorn behind a socket unit": Server(
        f"{WRITE_SOCKET_UNIT}; {write_service_command('/usr/bin/gunicorn app:app')}",
        "app.service",
        "gunicorn",
        range(2048, 2049),
        start="app.socket app.service",
    ),
}


def start_stalling(machine: Machine, server: Server) -> str:
    """Start the server with somaxconn at 128, and return the name of its unit."""
    machine.write("/srv/app.py", APP)
    machine.write("/srv/activated.py", SOCKET_ACTIVATED_APP)
    machine.write("/srv/stall.sh", STALL_SCRIPT)
    machine.sh(server.set_up)
    unit = machine.sh(f"echo {server.unit}")
    machine.sh(f"sysctl -w net.core.somaxconn=128; systemctl daemon-reload; systemctl start {server.start or unit}")
    machine.wait_until(f"ss -Hln {server.queue} | grep -q LISTEN")
    machine.sh(
        f"sleep 1; systemd-run --unit=stall --setenv=UNIT={unit} --setenv=QUEUE='{server.queue}' sh /srv/stall.sh"
    )
    return unit


def read_backlog(machine: Machine, server: Server) -> int:
    columns = machine.sh(f"ss -Hln {server.queue}").split()
    return int(columns[columns.index("LISTEN") + 2])


def find_cause(report: dict) -> dict:
    (cause,) = (item for item in report["findings"] if item["severity"] != "info" and not item["explained_by"])
    return cause
