"""One approval ends an accept queue overflow of Debian's Redis and php-fpm. test_incident_accept.py covers nginx."""

import asyncio
import shlex
from collections.abc import AsyncIterator
from dataclasses import dataclass
from pathlib import Path

import pytest
import pytest_asyncio

from bot.core.change.approval import ChangeState, Effect
from netdiag_demo import Fleet
from netdiag_demo.fleet.disk import find_python
from tests.lab.app import PEOPLE, LabApp, get_proposal, open_lab_app

pytestmark = [pytest.mark.needs("fleet", "redis-server"), pytest.mark.asyncio(loop_scope="module")]
HOST = "node-1"

BURST_CLIENTS = """
import select, socket, sys, time

def stall_redis():
    admin = socket.create_connection(("127.0.0.1", 6379))
    admin.sendall(b"DEBUG SLEEP 0.6\\r\\n")
    time.sleep(0.05)
    return admin

redis = sys.argv[1] == "redis"
family, address = (socket.AF_INET, ("127.0.0.1", 6379)) if redis else (socket.AF_UNIX, sys.argv[1])
while True:
    # A unix socket has no counters, so netdiag sees only the clients that are connected when it looks.
    steady = socket.socket(family)
    if not redis:
        steady.connect_ex(address)
    time.sleep(0.6)
    try:
        # Each worker of php-fpm waits for the request of one client, so the others stay in the queue.
        held = [stall_redis()] if redis else []
    except OSError:
        continue
    clients = [socket.socket(family) for _ in range(200)]
    for client in clients:
        client.setblocking(False)
    begun = [client for client in clients if client.connect_ex(address) in (0, 115)]
    time.sleep(0.4)
    print(len(clients) - len(select.select([], begun, [], 0)[1]), flush=True)
    for client in clients + held + [steady]:
        client.close()
"""
"""Opens 200 connections at once, about once a second, and prints how many of each burst did not connect."""


@dataclass(frozen=True)
class Server:
    service: str
    set_up: str
    target: str
    finding: str
    playbook: str


def get_server_spec(name: str) -> Server:
    if name == "redis":
        set_up = "echo 'enable-debug-command local' >>/etc/redis/redis.conf"
        set_up += "; install -d -o redis /var/lib/redis /var/log/redis"
        return Server("redis-server", set_up, "redis", "accept-queue-overflow", "listen-queue")
    script = next(Path("/etc/init.d").glob("php*-fpm"), None) or pytest.skip("needs Debian's php-fpm")
    set_up = "echo 'listen.backlog = 1024' >>$(echo /etc/php/*/fpm/pool.d/www.conf); mkdir -p /run/php"
    return Server(script.name, set_up, f"/run/php/{script.name}.sock", "unix-queue-full", "unix-queue")


def copy_init_script(service: str) -> str:
    """A command that installs Debian's init script: demo hosts start with an empty /etc/init.d."""
    script = Path("/etc/init.d", service)
    return f"printf %s {shlex.quote(script.read_text())} >{script}; chmod +x {script}"


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def here(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[LabApp]:
    directory = tmp_path_factory.mktemp("servers")
    async with (
        Fleet.up(directory / "fleet", hosts=1, people=PEOPLE) as fleet,
        open_lab_app(fleet, directory / "state") as lab_app,
    ):
        yield lab_app


async def count_failures(fleet: Fleet) -> int:
    """How many clients fail in the next burst that starts."""
    completed_bursts = len((await fleet.sh(HOST, "cat /run/bursts")).split())
    async with asyncio.timeout(60):
        while len(counts := (await fleet.sh(HOST, "cat /run/bursts")).split()) < completed_bursts + 2:
            await asyncio.sleep(0.5)
    return int(counts[-1])


@pytest.mark.incident
@pytest.mark.parametrize("name", ["redis", "php-fpm"])
async def test_one_approval_ends_the_overflow(here: LabApp, name: str) -> None:
    server = get_server_spec(name)
    fleet = here.fleet
    await fleet.sh(HOST, copy_init_script(server.service))
    await fleet.sh(HOST, f"{server.set_up}; sysctl -qw net.core.somaxconn=128; service {server.service} start")
    client_command = shlex.join([find_python(), "-c", BURST_CLIENTS, server.target])
    await fleet.sh(HOST, f"setsid {client_command} </dev/null >/run/bursts 2>/run/bursts.err & echo $! >/run/bursts.id")
    try:
        assert any([await count_failures(fleet) for _ in range(2)])
        report = await here.diagnose(HOST, server.playbook)
        fix = get_proposal(report, server.finding, "sysctl.set")
        assert fix.commands[-1] == ("service", server.service, "restart")
        record = await here.approve_and_apply(fix)
        assert (record.state, record.effect, len(record.votes)) == (ChangeState.DONE, Effect.RESOLVED, 1), (
            record.effect_note
        )
        assert await count_failures(fleet) == 0
    finally:
        await fleet.sh(HOST, f"kill $(cat /run/bursts.id); service {server.service} stop")
