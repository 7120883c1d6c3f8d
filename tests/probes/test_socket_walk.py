"""Small descriptor tables are read only if a listener or a leak is unexplained without them."""

import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest

from bot.core.visit.output import parse_output
from bot.core.visit.program import compose_program, with_dependencies
from bot.probes import catalog
from bot.probes.socket_fds.script import SCRIPT
from tests.probes.live import NONCE, UNSHARE
from tests.shells import EACH_SHELL

pytestmark = pytest.mark.needs("namespaces", "ss")

HOST_PROGRAM = """
import os, resource, socket, subprocess, sys, time
resource.setrlimit(resource.RLIMIT_NOFILE, (4096, 4096))
kind = sys.argv[1]
ready, tell = os.pipe()
def fork(hold, leads):
    if os.fork() == 0:
        if leads:
            os.setsid()
        held = hold()
        os.write(tell, b".")
        time.sleep(60)
    os.read(ready, 1)
def served():
    server = socket.create_server(("127.0.0.1", 0))
    return [server] + [socket.create_connection(server.getsockname()) for _ in range(5)]
def leaked(count):
    with socket.create_server(("127.0.0.1", 0)) as server:
        held = []
        for _ in range(count):
            with socket.create_connection(server.getsockname()) as client:
                client.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, b"\\1" + bytes(7))
                held.append(server.accept()[0])
    return held
subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
fork(served, True)
fork(lambda: [socket.socketpair() for _ in range(7)], True)
fork(served if kind == "hidden" else lambda: [socket.socketpair()], False)
for count in {"leak": [400], "spread leak": [400, 80, 80, 80]}.get(kind, []):
    fork(lambda: leaked(count), False)
def half_closed():
    server = socket.create_server(("127.0.0.1", 0))
    pairs = [(socket.create_connection(server.getsockname()), server.accept()) for _ in range(110)]
    for client, _ in pairs:
        client.shutdown(socket.SHUT_WR)
    while subprocess.check_output(["ss", "-Htn", "state", "fin-wait-1"]):
        time.sleep(0.02)
    return pairs
if kind == "half-closed":
    fork(half_closed, False)
def huge():
    import ctypes  # not every build of Python has os.memfd_create
    memfd = ctypes.CDLL(None).memfd_create(b"a\\nb" if "newline" in kind else b"a", 0)
    held = [memfd, *leaked(3000 if "gaps" in kind else 2100)]
    return held[:500] + held[1400:] if "gaps" in kind else held
if kind.startswith("huge"):
    fork(huge, False)
if kind == "many leaders":
    for _ in range(140):
        fork(lambda: [socket.socketpair() for _ in range(4)], True)
subprocess.run(sys.argv[2:], check=True)
"""


def visit(kind: str, shell: Sequence[str]) -> Any:
    probes = with_dependencies(["listen_queues", "sockstat", "socket_fds"], catalog())
    program = compose_program(probes, nonce=NONCE, window=0.2).encode()
    argv = [*UNSHARE, sys.executable, "-c", HOST_PROGRAM, kind, *shell]
    result = subprocess.run(argv, input=program, capture_output=True, timeout=100, check=True)
    return parse_output(result.stdout, probes, nonce=NONCE, root=True)["socket_fds"][-1]  # type: ignore[index]


@pytest.fixture(params=EACH_SHELL)
def shell(request: pytest.FixtureRequest) -> Sequence[str]:
    return request.param


@pytest.mark.parametrize(("kind", "listeners"), [("plain", 1), ("hidden", 2)])
def test_every_listener_gets_an_owner(shell, kind: str, listeners: int) -> None:
    facts = visit(kind, shell)
    assert len(facts.listeners) == listeners
    assert {"listen": 1, "unread": 5} in [process.by_state for process in facts.processes]


@pytest.mark.parametrize(("kind", "leaks"), [("leak", [400]), ("spread leak", [400, 80, 80, 80])])
def test_small_processes_are_read_only_if_large_ones_do_not_explain_a_leak(shell, kind: str, leaks: list[int]) -> None:
    facts = visit(kind, shell)
    unlisted = [process.detached + process.by_state.get("other", 0) for process in facts.processes]
    assert [count for count in unlisted if count] == leaks
    assert bool(facts.unwalked) == (kind == "leak")


@pytest.mark.parametrize("kind", ["huge", "huge, with a newline in a file name", "huge, with gaps"])
def test_a_huge_table_is_counted_exactly(shell, kind: str) -> None:
    facts = visit(kind, shell)
    assert facts.processes[0].sockets == 2100
    assert facts.total == sum(process.sockets for process in facts.processes)


def test_the_smallest_of_many_leaders_are_read_only_to_find_an_owner(shell) -> None:
    facts = visit("many leaders", shell)
    assert len(facts.listeners) == 1
    assert 0 < facts.unwalked < 100, "the processes that lead no session are still unread"


def test_open_sockets_in_fin_wait_2_are_not_counted_as_leaked(shell) -> None:
    assert visit("half-closed", shell).processes[0].by_state == {"close_wait": 110, "fin_wait_2": 110}


def test_no_directory_is_read_if_no_process_is_selected(tmp_path: Path) -> None:
    (tmp_path / "3").symlink_to("socket:[7]")
    env = {"PLAN": "now\nunwalked 5\nspare 0", "PATH": "/usr/bin:/bin"}
    result = subprocess.run(["sh", "-c", SCRIPT], cwd=tmp_path, env=env, capture_output=True, text=True, check=True)
    assert "total 0" in result.stdout.splitlines()
