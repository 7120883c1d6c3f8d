"""A unix listener with waiting clients is found in a container, whether its table is short or long."""

import subprocess
import sys

import pytest

from bot.core.visit.output import parse_output
from bot.core.visit.program import compose_program, with_dependencies
from bot.probes import catalog
from tests.probes.forger import visit
from tests.probes.live import NONCE, UNSHARE

pytestmark = pytest.mark.needs("namespaces", "ss")

HOST_PROGRAM = r"""
import ctypes, os, socket, subprocess, sys, time
ready, tell = os.pipe()
if os.fork() == 0:
    ctypes.CDLL(None).unshare(0x40000000)
    others = [socket.socket(socket.AF_UNIX) for _ in range(int(sys.argv[2]))]
    for number, other in enumerate(others):
        other.bind(f"{sys.argv[1]}\1{number}")
    server, *clients = (socket.socket(socket.AF_UNIX) for _ in range(6))
    server.bind(sys.argv[1])
    server.listen(4)
    for client in clients:
        client.connect(sys.argv[1])
    os.write(tell, b".")
    time.sleep(90)
    os._exit(0)
os.read(ready, 1)
subprocess.run(["sh"])
"""


@pytest.mark.parametrize("others", [0, 60, 200])
def test_a_full_queue_is_found_among_sockets_with_control_characters_in_their_names(others, tmp_path_factory):
    path = str(tmp_path_factory.mktemp("unix") / "app.sock")
    probes = with_dependencies(["unix_queues"], catalog())
    program = compose_program(probes, nonce=NONCE, window=0.2).encode()
    argv = [*UNSHARE, sys.executable, "-c", HOST_PROGRAM, path, str(others)]
    result = subprocess.run(argv, input=program, capture_output=True, timeout=100, check=True)

    listeners = parse_output(result.stdout, probes, nonce=NONCE, root=True)["unix_queues"][-1].listeners
    assert [(listener.peak, listener.limit) for listener in listeners] == [(5, 4)]


LOWERED_BACKLOG = """
server, *clients = (socket.socket(socket.AF_UNIX) for _ in range(6))
server.bind("/mnt/app.sock")
server.listen(4)
for client in clients:
    client.connect("/mnt/app.sock")
server.listen({backlog})
"""


@pytest.mark.parametrize(("backlog", "has_owner"), [(0, False), (1, True)])
def test_owner_lookup_is_skipped_for_a_backlog_of_zero(backlog: int, has_owner: bool) -> None:
    (listener,) = visit(LOWERED_BACKLOG.format(backlog=backlog), ["unix_queues"]).facts["unix_queues"].listeners
    assert (listener.peak, bool(listener.pid)) == (5, has_owner)
