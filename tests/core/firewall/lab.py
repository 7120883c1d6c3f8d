"""Connects a client and a server through a firewall, each in a network namespace, and makes real connections."""

import ctypes
import os
import select
import socket
import subprocess
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field

from bot.core.path.flow import Flow, bind_flow
from bot.core.visit.probe import Reading
from bot.probes import flow_filter

CLONE_NEWNET = 0x40000000
PORTS = (22, 80, 8080)
ADDRESSES = {
    4: {"client": "10.7.1.2", "firewall": "10.7.1.1", "server": "10.7.2.2"},
    6: {"client": "fd07:1::2", "firewall": "fd07:1::1", "server": "fd07:2::2"},
}
FLUSH = (
    "nft flush ruleset; for t in raw mangle nat filter; do for i in iptables ip6tables; do"
    " $i-legacy -t $t -F; $i-legacy -t $t -X; done; done;"
    " for c in INPUT FORWARD OUTPUT; do iptables-legacy -P $c ACCEPT; ip6tables-legacy -P $c ACCEPT; done"
)


@dataclass
class Lab:
    """The hosts "client", "firewall" and "server". The firewall has the interfaces lan and wan."""

    stack: ExitStack
    pids: dict[str, int] = field(default_factory=dict)

    def run(self, host: str, script: str, text: str = "") -> str:
        command = ["nsenter", "-t", str(self.pids[host]), "-n", "-m", "sh", "-c", script]
        result = subprocess.run(command, input=text, capture_output=True, text=True, timeout=120, check=False)
        assert result.returncode == 0, result.stderr
        return result.stdout

    def open_socket(self, host: str, family: socket.AddressFamily, *kind: int) -> socket.socket:
        def enter_and_open() -> socket.socket:
            with open(f"/proc/{self.pids[host]}/ns/net") as namespace:
                if ctypes.CDLL(None, use_errno=True).setns(namespace.fileno(), CLONE_NEWNET):
                    raise OSError(ctypes.get_errno(), "setns")
            return socket.socket(family, *kind)

        with ThreadPoolExecutor(1) as thread:  # the thread ends with the pool, and its namespace with it
            return thread.submit(enter_and_open).result()

    def connect(self, host: str, address: str, port: int, timeout: float = 0.2) -> str:
        """Return "accept", "reject" or "drop". veth delivers synchronously, so a short wait is enough."""
        with self.open_socket(host, socket.AF_INET6 if ":" in address else socket.AF_INET) as client:
            client.setblocking(False)
            client.connect_ex((address, port))
            # an ICMP error that arrives while connect() still holds the socket is only a soft error
            if not select.select([], [client], [], timeout)[1]:
                return "reject" if client.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR) else "drop"
            try:
                client.getpeername()
            except OSError:
                return "reject"
            return "accept"

    def read(self, flow: Flow) -> str:
        return self.run("firewall", bind_flow(flow_filter.PROBE, flow).script)

    def predict(self, host: str, address: str, port: int) -> flow_filter.FlowFilterFacts:
        """Return what the firewall's rules say about a connection from `host`."""
        source = "" if host == "firewall" else ADDRESSES[6 if ":" in address else 4][host]
        return flow_filter.parse([Reading(self.read(Flow(address, port, source=source)))], {})


@contextmanager
def build_lab() -> Iterator[Lab]:
    with ExitStack() as stack:
        lab = Lab(stack)
        for host in ADDRESSES[4]:
            command = ["unshare", "-n", "-m", "sh", "-c", "mount -t tmpfs none /run; echo; exec cat"]
            namespace_process = stack.enter_context(
                subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
            )
            assert namespace_process.stdout is not None
            namespace_process.stdout.readline()
            assert os.readlink(f"/proc/{namespace_process.pid}/ns/net") != os.readlink("/proc/self/ns/net")
            lab.pids[host] = namespace_process.pid
            lab.run(host, "ip link set lo up; echo 0 >/proc/sys/net/ipv6/conf/default/accept_dad")
        settings = "ipv4.ip_forward=1 ipv6.conf.all.forwarding=1 ipv4.icmp_ratemask=0 ipv6.icmp.ratelimit=0"
        lab.run("firewall", "sysctl -qw " + " ".join(f"net.{setting}" for setting in settings.split()))
        for net, (host, link) in enumerate([("client", "lan"), ("server", "wan")], 1):
            peer = f"peer name eth0 address 02:00:00:00:0{net}:02 netns {lab.pids[host]}"
            lab.run("firewall", f"ip link add {link} address 02:00:00:00:0{net}:01 type veth {peer}")
            for name, device, local_suffix, peer_suffix in (("firewall", link, 1, 2), (host, "eth0", 2, 1)):
                # permanent neighbours, because a rule that drops everything would also drop neighbour discovery
                lab.run(name, f"ip link set {device} up" + "".join(
                    f"; ip addr add {prefix}{local_suffix}/{length} dev {device}"
                    f"; ip neigh add {prefix}{peer_suffix} lladdr 02:00:00:00:0{net}:0{peer_suffix} dev {device}"
                    for prefix, length in ((f"10.7.{net}.", 24), (f"fd07:{net}::", 64))
                ))  # fmt: skip
            lab.run(host, f"ip route add default via 10.7.{net}.1; ip route add default via fd07:{net}::1")
        lab.run("firewall", "ip route add 10.96.0.0/16 via 10.7.2.2")
        for host in ("firewall", "server"):
            for port in PORTS:
                listener = stack.enter_context(lab.open_socket(host, socket.AF_INET6))
                listener.bind(("::", port))
                listener.listen(4096)
        yield lab
