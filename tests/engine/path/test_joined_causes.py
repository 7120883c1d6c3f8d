"""On real kernels, evidence from several hosts or visits leads to one cause, and its fix serves the client."""

import asyncio
from dataclasses import replace

import pytest

from bot.core.change.approval import Effect
from bot.core.path.question import parse_question
from bot.core.people import Actor
from bot.core.report.order import root_causes
from bot.core.report.request import RunRequest
from bot.engine.change.path_fixes import add_proposals
from bot.engine.trends.config_history import ConfigHistory, RecentChanges
from tests.engine.path.network import network
from tests.engine.path.proposals import DESTINATION, Bots, only_proposal
from tests.fakes.approval import DAVE

pytestmark = pytest.mark.needs("root")
REQUESTER = Actor("slack", DAVE)
LINK_DOWN = "ip link set eth0 down"
SERVER = """
import resource, socket, time
resource.setrlimit(resource.RLIMIT_NOFILE, (256, 256))
listener, held = socket.create_server(("", 9000), backlog=16), []
print(flush=True)
while True:
    try:
        held.append(listener.accept())
    except OSError:
        time.sleep(0.1)
"""
CLIENT = """
import socket, time
held = [socket.create_connection(("10.66.1.1", 9000)) for _ in range(268) if not time.sleep(0.002)]
print(flush=True)
time.sleep(600)
"""


async def start_python(net, host, code):
    process = await asyncio.create_subprocess_exec(
        *net.enter(host), "/usr/bin/python3", "-c", code, stdout=asyncio.subprocess.PIPE
    )
    net.children.append(process)
    assert await process.stdout.readline()


@pytest.mark.parametrize("fault", [LINK_DOWN, f"{LINK_DOWN}; ip link set eth0 up"], ids=["down", "back up"])
async def test_one_approval_restores_a_link_and_its_routes(tmp_path, fault):
    async with network() as net:
        net.run("client", "ip route add 10.70.0.0/24 via 10.66.1.1")
        routes = net.run("client", "ip route")
        bots = Bots(net, tmp_path)
        service = bots.start().change_service
        history = ConfigHistory(service.observer, service.history, bots.store)
        await history.diff(service.host("client"), bots.clock.now(), REQUESTER)
        net.run("client", fault)
        question = parse_question("client", DESTINATION, attempts=1)
        paths = replace(service.paths, changes=RecentChanges(history))
        report = await paths.trace(question, REQUESTER, lambda _: None, may_leave=lambda: True)
        change = only_proposal(await add_proposals(service, question, report, REQUESTER)).change
        await bots.approve(change)
        record = await service.wait_until_settled(change)
        assert record.effect is Effect.RESOLVED, (record.reason, record.effect_note)
        assert net.run("client", "ip route") == routes


async def test_without_a_snapshot_the_missing_route_is_named_and_nothing_is_proposed(tmp_path):
    async with network() as net:
        net.run("client", LINK_DOWN)
        report = await Bots(net, tmp_path).ask()
    assert (report.cause.summary, report.proposals) == ("eth0 is down, and the route to 10.66.3.2 is gone too.", ())


async def test_the_client_that_holds_the_descriptors_is_named(tmp_path):
    async with network() as net:
        await start_python(net, "router", SERVER)
        await start_python(net, "client", CLIENT)
        request = RunRequest(REQUESTER, "router", ("socket-fds", "acceptors", "listen-queue"))
        report = await Bots(net, tmp_path).start().diagnose(request, lambda _: None)
    (cause,) = root_causes(report.hosts[0])
    assert "] on client holds 268 connections to :9000" in cause.summary
