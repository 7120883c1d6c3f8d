"""Runs a visit on a small host of its own, after a scene has started processes with misleading names there."""

import json
import subprocess
import sys
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from bot.core.visit.output import parse_output
from bot.core.visit.probe import Unknown
from bot.core.visit.program import compose_program, with_dependencies
from bot.probes import catalog
from tests.probes.live import NONCE, UNSHARE

_HELPERS = r"""
import ctypes, json, os, socket, subprocess, sys, time, traceback
libc = ctypes.CDLL(None)
NEW_NET, NEW_MOUNTS, NEW_USER = 0x40000000, 0x20000, 0x10000000
made = {}
def run(*argv):
    subprocess.run(argv, check=True)
def rename(name):
    libc.prctl(15, name.encode(), 0, 0, 0)
def start(prepare, *arguments, then=lambda held: time.sleep(1800)):
    "Fork a process that keeps what `prepare` returns, and return its pid when it is ready."
    ready, tell = os.pipe()
    if (pid := os.fork()) == 0:
        try:
            os.setsid()
            held = prepare(*arguments)
            os.write(tell, b".")
            then(held)
        except BaseException:
            traceback.print_exc()
        os._exit(0)
    os.close(tell)
    assert os.read(ready, 1)
    os.close(ready)
    return pid
def own_network():
    assert libc.unshare(NEW_NET) == 0
    run("ip", "link", "set", "lo", "up")
def crowded_listener(port):
    server = socket.create_server(("127.0.0.1", port), backlog=20)
    return [server] + [socket.create_connection(server.getsockname()) for _ in range(20)]
def open_named(path):
    os.makedirs(os.path.dirname(path), exist_ok=True)
    return open(path, "w")
def join_cgroup(path):
    os.makedirs(path)
    with open(f"{path}/cgroup.procs", "w") as members:
        members.write("0")
def inode(one):
    return os.fstat(one.fileno()).st_ino
run("ip", "link", "set", "lo", "up")
run("mount", "-t", "tmpfs", "none", "/mnt")
"""
_VISIT = """
done = subprocess.run(sys.argv[1:], stdout=subprocess.PIPE, check=True)
print(json.dumps([made, done.stdout.decode("latin-1")]))
"""


@dataclass(frozen=True)
class Visit:
    created: dict[str, Any]
    """What the scene put into `created`."""
    facts: dict[str, Any]
    """The last facts of each probe."""
    output: str


def visit(setup: str, probes: Sequence[str], shell: Sequence[str] = ("sh",)) -> Visit:
    """Run the Python code `setup`, then the probes. Fails if one of them is unknown."""
    required_probes = with_dependencies(probes, catalog())
    program = compose_program(required_probes, nonce=NONCE, window=0.2).encode()
    argv = [*UNSHARE, sys.executable, "-c", _HELPERS + setup + _VISIT, *shell]
    result = subprocess.run(argv, input=program, stdout=subprocess.PIPE, timeout=100, check=True)
    created, stdout = json.loads(result.stdout)
    outcomes = parse_output(stdout.encode("latin-1"), required_probes, nonce=NONCE, root=True)
    facts = {name: outcome[-1] for name, outcome in outcomes.items() if not isinstance(outcome, Unknown)}
    assert {name: outcomes[name] for name in probes if name not in facts} == {}
    return Visit(created, facts, stdout)
