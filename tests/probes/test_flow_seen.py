"""On a real kernel, the probe finds who listens for a connection, with any version of ss and any shell."""

import json
import subprocess
import sys
from pathlib import Path

import pytest

from bot.core.path.flow import Flow, bind_flow
from bot.core.visit.probe import Reading
from bot.core.visit.scripts import read_script
from bot.core.visit.unprivileged import UNPRIVILEGED
from bot.probes import flow_seen
from bot.probes.flow_seen import PROBE, FlowListener, parse
from tests.shells import command_line_params

pytestmark = pytest.mark.needs("root", "ss")

OLD_SS = r"""
cat >"$OLD_TOOLS/ss" <<'END'
#!/bin/sh
case $* in *-H* | *-O*) exit 255 ;; esac
PATH=${PATH#*:} ss "$@" | sed 's/Process//; s/ \*:/ :::/g; s/ \[::\]:/ :::/g; s/ 0\.0\.0\.0:/ *:/g'
END
chmod -R 755 "$OLD_TOOLS"
PATH=$OLD_TOOLS:$PATH
"""
"""Gives ss the options and wildcards of iproute2 4.11."""
# Two TCP servers on one port with a waiting client, one UDP server, and others on the next port.
SERVERS = r"""
import json, socket, subprocess, sys
subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
for port in (7001, 7002):
    servers = [socket.create_server(("127.0.0.1", port), backlog=5), socket.create_server(
        ("::", port), family=socket.AF_INET6, backlog=6)]
    client = socket.create_connection(("127.0.0.1", port))
    datagrams = socket.socket(socket.AF_INET, socket.SOCK_DGRAM); datagrams.bind(("0.0.0.0", port))
    globals()[f"open{port}"] = servers, client, datagrams
print(json.dumps([subprocess.run(words, stdout=subprocess.PIPE, text=True, check=True).stdout
                  for words in json.load(sys.stdin)]))
"""


@pytest.mark.needs("busybox")
def test_only_listeners_for_the_flow_are_found(public_path: Path) -> None:
    shells = [["sh"], ["busybox", "sh"]]
    variants = [(protocol, ss, shell) for protocol in ("tcp", "udp") for ss in ("", OLD_SS) for shell in shells]
    scripts = [
        [*shell, "-c", f"OLD_TOOLS={public_path}\n{ss}" + bind_flow(PROBE, Flow("127.0.0.1", 7001, protocol)).script]
        for protocol, ss, shell in variants
    ]
    command = ["unshare", "-n", sys.executable, "-c", SERVERS]
    output = json.loads(subprocess.check_output(command, input=json.dumps(scripts), text=True, timeout=60))
    expected = {
        "tcp": [
            FlowListener(address="127.0.0.1", waiting=1, limit=5),
            FlowListener(address="[::]", waiting=0, limit=6),
        ],
        "udp": [FlowListener(address="0.0.0.0", waiting=0, limit=0)],
    }
    for (protocol, _, _), text in zip(variants, output, strict=True):
        listeners = parse([Reading(text)], {}).listeners
        assert sorted(listeners, key=lambda listener: listener.limit) == expected[protocol]


@pytest.mark.parametrize("shell", command_line_params("sh", "busybox sh"))
def test_names_are_searched_only_in_files_that_every_user_can_read(public_path: Path, shell: str) -> None:
    (public_path / "app/private").mkdir(parents=True)
    for name, mode in {"app/open": 0o644, "app/closed": 0o640, "app/private/open": 0o644, "shadow": 0o640}.items():
        (public_path / name).write_text(f"{name}\n")
        (public_path / name).chmod(mode)
    (public_path / "app").chmod(0o755)
    (public_path / "app/private").chmod(0o700)
    script = UNPRIVILEGED + read_script(flow_seen.__name__, "compare_names.sh").replace(
        '"/etc/$program"', f'"{public_path}/$program"'
    )
    script += "read_settings 0 app; read_settings 0 shadow"
    assert subprocess.check_output([*shell.split(), "-c", script], text=True) == "app/open\n"
