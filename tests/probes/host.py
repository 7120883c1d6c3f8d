"""A small host with real faults, for the live tests. It runs in its own namespaces and prints what it created as JSON.

python host.py PROGRAM SHELL… runs PROGRAM with SHELL on that host, and reads the kernel's own numbers before and after
"""

import ctypes
import json
import os
import signal
import socket
import struct
import subprocess
import sys
import time
from pathlib import Path

from tests.support.namespaces import enter_network, unshare_network

TCP_FIN_WAIT2 = 5
CLOSE_WAIT, RESET_SOCKETS, WAITING_CLIENTS, FOREIGN_SOCKETS = (
    70,
    50,
    6,
    80,
)  # more than a hundred sockets in one process: the states of fewer are not read
QUEUED_CLIENTS = 13
BUSY_CLIENTS = 20
HANGING_CONNECTIONS = 3
DEAD_SERVER = "198.51.100.9"

# A process may have nearly any name of 15 bytes: here with line breaks, markup, escape codes, and what looks like the
# end of the name in /proc/PID/stat.
ACCEPTOR = "python\n[/]x"
LEAKER = "[/]x\n) S 1 1 1 "
FOREIGN_NAME = "a\u2028b\r\x1b[31m"
HEALTHY_NAME = "x) S 1 1 \n\ny"


def rename(name: str) -> None:
    """Give this process a name (PR_SET_NAME)."""
    ctypes.CDLL(None).prctl(15, name.encode(), 0, 0, 0)


def main() -> None:
    rename(ACCEPTOR)
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    listener, clients = create_overflowing_listener()
    read_fd, write_fd = os.pipe()
    if os.fork() == 0:
        for sock in (listener, *clients):
            sock.close()
        leak_sockets(write_fd)
    leaker_info = json.loads(os.read(read_fd, 1000))
    if os.fork() == 0:
        for sock in (listener, *clients):
            sock.close()
        hang_connections(write_fd)
    hanging_netns = int(os.read(read_fd, 1000))
    if os.fork() == 0:
        for sock in (listener, *clients):
            sock.close()
        hold_foreign_sockets(write_fd, leaker_info["pid"])
    foreign_pid = int(os.read(read_fd, 1000))
    if os.fork() == 0:
        for sock in (listener, *clients):
            sock.close()
        serve_healthy(write_fd, 2)
    healthy_netns = int(os.read(read_fd, 1000))
    if os.fork() == 0:
        for sock in (listener, *clients):
            sock.close()
        serve_healthy(write_fd, BUSY_CLIENTS)
    busy_netns = int(os.read(read_fd, 1000))
    sysctls_before = read_sysctls()
    program = Path(sys.argv[1]).read_bytes()
    # a client keeps connecting during the visit
    address = listener.getsockname()
    pid = os.fork()
    if pid == 0:
        listener.close()  # one process owns the queue, and this one does not grow into the largest of the host
        while True:
            clients = [*clients[-20:], dial(address)]
            time.sleep(0.1)
    result = subprocess.run(sys.argv[2:], input=program, capture_output=True, timeout=100, check=False)
    os.kill(pid, 9)
    created = {
        "queue": {"inode": os.fstat(listener.fileno()).st_ino, "port": listener.getsockname()[1], "pid": os.getpid()},
        "netns": os.stat("/proc/self/ns/net").st_ino,
        "inside": leaker_info,
        "estranged": foreign_pid,
        "calm": healthy_netns,
        "hanging": hanging_netns,
        "busy": busy_netns,
        "stdout": result.stdout.decode("latin-1"),
        "stderr": result.stderr.decode("latin-1"),
        "overflows": read_overflows("self"),
        "sockstat": Path("/proc/net/sockstat").read_text(),
        "inside_sockstat": Path(f"/proc/{leaker_info['pid']}/net/sockstat").read_text(),
        "sysctls_before": sysctls_before,
        "sysctls_after": read_sysctls(),
    }
    print(json.dumps(created))


def create_overflowing_listener() -> tuple[socket.socket, list[socket.socket]]:
    """A listener that never accepts, and more clients than its queue can hold."""
    server = socket.create_server(("127.0.0.1", 0), backlog=3)
    clients = [dial(server.getsockname()) for _ in range(WAITING_CLIENTS)]
    time.sleep(0.2)
    return server, clients


def dial(address: tuple[str, int]) -> socket.socket:
    client = socket.socket()
    client.setblocking(False)
    client.connect_ex(address)
    return client


def leak_sockets(write_fd: int) -> None:
    """In its own namespace: connections that the peers have closed, and some that the peers have reset."""
    rename(LEAKER)
    unshare_network()
    subprocess.run(["sysctl", "-qw", "net.core.somaxconn=77"], check=True)
    server = socket.create_server(("::1", 0), family=socket.AF_INET6, backlog=500)
    connections = [
        (socket.create_connection(server.getsockname()[:2]), server.accept()[0])
        for _ in range(CLOSE_WAIT + RESET_SOCKETS)
    ]
    clients = [client for client, _ in connections]
    for client in clients[:CLOSE_WAIT]:
        client.shutdown(socket.SHUT_WR)
    for client in clients[:CLOSE_WAIT]:
        # If the ACK arrives during close(), the kernel keeps a full socket for a minute, and counts it as in use.
        while client.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, 1)[0] != TCP_FIN_WAIT2:
            time.sleep(0.01)
        client.close()
    for client in clients[CLOSE_WAIT:]:
        client.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        client.close()
    slow_listener = socket.create_server(("127.0.0.1", 0), backlog=500)
    waiting_clients = [socket.create_connection(slow_listener.getsockname()) for _ in range(QUEUED_CLIENTS)]
    leaker_info = {"pid": os.getpid(), "netns": os.stat("/proc/self/ns/net").st_ino, "port": server.getsockname()[1]}
    os.write(write_fd, json.dumps(leaker_info).encode())
    signal.pause()
    del waiting_clients


def hold_foreign_sockets(write_fd: int, other_pid: int) -> None:
    """A process whose sockets belong to another namespace, so its own namespace does not list them."""
    rename(FOREIGN_NAME)
    with enter_network(f"/proc/{other_pid}/ns/net"):
        server = socket.create_server(("127.0.0.1", 0), backlog=500)
        connections = [(dial(server.getsockname()), server.accept()[0]) for _ in range(FOREIGN_SOCKETS)]
        server.close()
    os.write(write_fd, str(os.getpid()).encode())
    signal.pause()
    del connections


def serve_healthy(write_fd: int, clients: int) -> None:
    """In its own namespace: a listener that accepts every connection and never dropped one."""
    rename(HEALTHY_NAME)
    unshare_network()
    server = socket.create_server(("127.0.0.1", 0))
    connections = [(dial(server.getsockname()), server.accept()[0]) for _ in range(clients)]
    os.write(write_fd, str(os.stat("/proc/self/ns/net").st_ino).encode())
    signal.pause()
    del connections


def hang_connections(write_fd: int) -> None:
    """In its own namespace: connections whose server vanishes, with data in flight, and an idle one."""
    unshare_network()
    for command in (
        *(f"addr add {DEAD_SERVER}/32 dev lo", "addr add 198.51.100.1/32 dev lo"),
        *("link add nowhere type veth peer name other", "link set other up", "link set nowhere up"),
    ):
        subprocess.run(["ip", *command.split()], check=True)
    server = socket.create_server((DEAD_SERVER, 2049))
    source = ("198.51.100.1", 0)
    connections = [
        (socket.create_connection((DEAD_SERVER, 2049), None, source), server.accept()[0])
        for _ in range(HANGING_CONNECTIONS)
    ]
    idle = (socket.create_connection((DEAD_SERVER, 2049), None, source), server.accept()[0])
    add_dead_neighbor = f"neigh add {DEAD_SERVER} lladdr 02:00:00:00:00:09 dev nowhere"
    for command in (f"addr del {DEAD_SERVER}/32 dev lo", f"route add {DEAD_SERVER}/32 dev nowhere", add_dead_neighbor):
        subprocess.run(["ip", *command.split()], check=True)
    for client, _ in connections:
        client.send(b"x" * 1000)
    while read_counter("self", "TCPTimeouts") < HANGING_CONNECTIONS:
        time.sleep(0.01)
    os.write(write_fd, str(os.stat("/proc/self/ns/net").st_ino).encode())
    signal.pause()
    del idle


def read_overflows(pid: str) -> int:
    return read_counter(pid, "ListenOverflows")


def read_counter(pid: str, name: str) -> int:
    header, values = [
        line.split() for line in Path(f"/proc/{pid}/net/netstat").read_text().splitlines() if line.startswith("TcpExt")
    ]
    return int(values[header.index(name)])


def read_sysctls() -> dict[str, str]:
    """All readable files under /proc/sys/net, and the mounts."""
    values = {"mounts": Path("/proc/mounts").read_text()}
    for file in Path("/proc/sys/net").rglob("*"):
        if file.is_file() and "nf_conntrack_count" not in file.name:
            try:
                values[str(file)] = file.read_text()
            except OSError:
                continue
    return values


if __name__ == "__main__":
    main()
