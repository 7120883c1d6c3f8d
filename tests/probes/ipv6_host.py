"""A host with faults over IPv6, for test_ipv6.py. It must run in its own network, PID and mount namespaces.

`python ipv6_host.py SCENE PROGRAM` creates the faults, runs the visit's program, and prints its output.
"""

import ctypes
import os
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from pathlib import Path

from tests.support.namespaces import unshare_network

IPV6 = socket.AF_INET6
OPEN_RESOURCES: list[object] = []


def run(command: str) -> str:
    return subprocess.run(["sh", "-ec", command], check=True, capture_output=True, text=True).stdout


def in_new_namespace(name: str, create: Callable[[], None]) -> None:
    """Create a fault in a process with this name and a network namespace of its own."""
    read_fd, write_fd = os.pipe()
    if os.fork():
        os.close(write_fd)
        assert os.read(read_fd, 1), f"{name} failed"
        return
    os.setsid()
    ctypes.CDLL(None).prctl(15, name.encode(), 0, 0, 0)
    unshare_network()
    create()
    os.write(write_fd, b".")
    threading.Event().wait()
    os._exit(0)


def repeat(step: Callable[[], object]) -> None:
    def loop() -> None:
        while True:
            step()
            time.sleep(0.1)

    threading.Thread(target=loop, daemon=True).start()


def dial(address: str, port: int, source: str = "") -> None:
    client = socket.socket(IPV6 if ":" in address else socket.AF_INET)
    client.setblocking(False)
    if source:
        client.bind((source, 0))
    client.connect_ex((address, port))
    OPEN_RESOURCES.append(client)


def listen(address: str, port: int, backlog: int, *, dual: bool = False) -> socket.socket:
    OPEN_RESOURCES.append(
        server := socket.create_server((address, port), family=IPV6, backlog=backlog, dualstack_ipv6=dual)
    )
    return server


def overflow(listen_address: str, destination: str, *, dual: bool = False) -> None:
    run("sysctl -qw net.core.somaxconn=16")
    listen(listen_address, 80, 500, dual=dual)
    for _ in range(20):
        dial(destination, 80)
    repeat(lambda: dial(destination, 80))


def leak() -> None:
    server = listen("::1", 80, 10)
    for _ in range(150):
        socket.create_connection(("::1", 80)).close()
        OPEN_RESOURCES.append(server.accept()[0])


def drop_datagrams(address: str) -> None:
    OPEN_RESOURCES.append(server := socket.socket(IPV6, socket.SOCK_DGRAM))
    server.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1)
    server.bind((address, 53))
    client = socket.socket(IPV6, socket.SOCK_DGRAM)
    repeat(lambda: [client.sendto(b"x" * 1000, (address, 53)) for _ in range(5)])


def send_cookies() -> None:
    run("sysctl -qw net.ipv4.tcp_syncookies=2")
    listen("::1", 80, 1000)
    repeat(lambda: dial("::1", 80))


def use_up_ports() -> None:
    """Use 90 of 100 ports for one IPv6 destination, and for one IPv4 destination from both kinds of socket."""
    run("sysctl -qw net.ipv4.ip_local_port_range='40000 40099'")
    servers = [listen("::", port, 1000, dual=True) for port in (81, 82)]
    for n in range(90):
        dial("::1", 81)
        dial("127.0.0.1" if n % 2 else "::ffff:127.0.0.1", 82)
        OPEN_RESOURCES.extend(server.accept()[0] for server in servers)


def bind_before_connect() -> None:
    run("sysctl -qw net.ipv4.ip_local_port_range='40000 40099'; ip address add fd00::9/128 dev lo nodad")
    servers = [listen("::1", port, 1000) for port in (81, 82, 83)]
    for n in range(90):
        dial("::1", 81 + n % 3, "fd00::9")
        OPEN_RESOURCES.append(servers[n % 3].accept()[0])


def create_socket_faults() -> None:
    in_new_namespace("v6only", lambda: overflow("::", "::1"))
    in_new_namespace("dual", lambda: overflow("::", "127.0.0.1", dual=True))
    in_new_namespace("mapped", lambda: overflow("::ffff:127.0.0.1", "127.0.0.1", dual=True))
    in_new_namespace("leak", leak)
    in_new_namespace("udp6", lambda: drop_datagrams("::1"))
    in_new_namespace("udp-mapped", lambda: drop_datagrams("::ffff:127.0.0.1"))
    in_new_namespace("cookies", send_cookies)
    use_up_ports()


ROUTER = """
vrrp_instance {name} {{
  state MASTER
  interface {name}
  {more}
  virtual_router_id {vrid}
  priority {priority}
  advert_int 0.2
  virtual_ipaddress {{
    fe80::1/64
    fd00:{vrid}::1/64
  }}
}}
"""


def start_routers() -> None:
    """Start three VRRPv3 instances with the same link-local address. One of them has no carrier."""
    vrid_by_name = {"healthy": 51, "vmac": 52, "unplugged": 53}
    config = "global_defs {\n  vrrp_version 3\n}\n"
    for name, vrid in vrid_by_name.items():
        config += ROUTER.format(name=name, vrid=vrid, priority=255, more="use_vmac" if name == "vmac" else "")
        run(f"ip link add {name} type veth peer name {name}-peer; ip link set {name} up")
        run(f"ip address add fd00:{vrid}::2/64 dev {name} nodad; ip address add fe80::2/64 dev {name} nodad")
        run(f"[ {name} = unplugged ] || ip link set {name}-peer up")
    run("mount -t tmpfs none /run")
    Path("/run/keepalived.conf").write_text(config)
    OPEN_RESOURCES.append(subprocess.Popen(["keepalived", "-nPf", "/run/keepalived.conf"], stderr=subprocess.DEVNULL))
    for _ in range(300):
        if run("ip -6 address").count("::1/64") >= 4:
            return
        time.sleep(0.1)
    raise TimeoutError(run("ip -6 address"))


def start_firewalled_routers() -> None:
    start_routers()
    run("nft 'add table ip6 t; add chain ip6 t out { type filter hook output priority 0; policy drop; }'")


def claim_a_used_address() -> None:
    run("ip link add eth0 up type veth peer name owner; ip link set owner up")
    run("ip address add fd00::7/64 dev owner nodad; ip address add fd00::7/64 dev eth0")
    for _ in range(300):
        if "dadfailed" in run("ip -6 address"):
            return
        time.sleep(0.1)
    raise TimeoutError(run("ip -6 address"))


def create_duplicate_addresses() -> None:
    """Two of them, because the first namespace in the list is always read."""
    in_new_namespace("first", claim_a_used_address)
    in_new_namespace("healthy", lambda: None)
    in_new_namespace("second", claim_a_used_address)


SCENARIOS = {
    "sockets": create_socket_faults,
    "bind": bind_before_connect,
    "routers": start_routers,
    "muted": start_firewalled_routers,
    "duplicates": create_duplicate_addresses,
}

if __name__ == "__main__":
    run("ip link set lo up")
    SCENARIOS[sys.argv[1]]()
    result = subprocess.run(["sh"], input=Path(sys.argv[2]).read_bytes(), capture_output=True, check=False)
    sys.stdout.buffer.write(result.stdout)
