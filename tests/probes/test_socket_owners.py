"""A socket is attributed to its processes by inode, and a port that two users share to none."""

import os
import re
import socket
import subprocess

import pytest

from bot.probes._shared.sockets import ADD_HOLDERS, GROUP_SOCKETS
from tests.shells import EACH_SHELL_NAME, SHELLS


@pytest.mark.parametrize(("uid", "named"), [(5001, ["owner 3", "owner 9"]), (5002, [])])
def test_a_port_with_listeners_of_two_users_names_no_server(uid, named):
    listing = (
        "State Recv-Q Send-Q Local Address:Port Peer Address:Port\n"
        "LISTEN 0 511 127.0.0.1:6379 0.0.0.0:* uid:5001 owner:3 holders:3 ino:11 sk:1 <->\n"
        f"LISTEN 0 511 127.0.0.2:6379 0.0.0.0:* uid:{uid} owner:9 holders:9 ino:12 sk:2 <->\n"
    )
    rows = subprocess.check_output(["awk", "-v", "name_owners=1", GROUP_SOCKETS], input=listing, text=True)
    assert [row for row in rows.splitlines() if row.startswith("owner")] == named


@pytest.mark.parametrize(("uid", "reported"), [(5001, 1), (5002, 0)])
def test_idle_connections_to_a_port_of_two_users_are_not_reported(uid, reported):
    listing = (
        "State Recv-Q Send-Q Local Address:Port Peer Address:Port\n"
        "LISTEN 0 511 127.0.0.1:6379 0.0.0.0:* uid:5001 ino:11 sk:1 <->\n"
        f"LISTEN 0 511 127.0.0.2:6379 0.0.0.0:* uid:{uid} ino:12 sk:2 <->\n"
    )
    for port in range(40_000, 40_010):
        listing += f"ESTAB 0 0 127.0.0.2:6379 127.0.0.1:{port} uid:{uid} ino:{port} sk:3 <->\n\t lastrcv:5000\n"
    rows = subprocess.check_output(["awk", "-v", "count_held=1", GROUP_SOCKETS], input=listing, text=True)
    assert len(re.findall(r"(?m)^held 6379 ", rows)) == reported


@pytest.mark.needs("ss")
@pytest.mark.parametrize("shell", EACH_SHELL_NAME)
def test_the_holders_of_a_socket_are_found_by_its_inode(shell):
    with (
        socket.create_server(("127.0.0.1", 0)) as server,
        server.dup(),
        subprocess.Popen(["cat"], stdin=subprocess.PIPE, pass_fds=[server.fileno()]) as worker,
    ):
        script = f'{ADD_HOLDERS}ss -Hltne "sport = :{server.getsockname()[1]}" | add_holders'
        row = subprocess.check_output([*SHELLS[shell], "-c", script], text=True)
    lower_pid, higher_pid = sorted((os.getpid(), worker.pid))
    assert f" owner:{lower_pid} holders:{higher_pid},{lower_pid} ino:" in row
