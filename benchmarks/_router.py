"""Makes the benchmark's host a router with a large conntrack table, which a visit then has to look at."""

import socket
import struct
import subprocess
import sys

UNREPLIED_EVERY = 50
"""One entry in this many is unreplied."""
_ENTRIES_PER_ADDRESS = 10_000

_SETUP_SCRIPT = """
iptables -A OUTPUT -m conntrack --ctstate NEW
cd /proc/sys/net; echo 1 >ipv4/ip_forward
for name in tcp_timeout_close udp_timeout; do echo 3600 >netfilter/nf_conntrack_$name; done
unshare --net sleep 1000000 & client=$!
while [ "$(readlink /proc/$client/ns/net)" = "$(readlink /proc/self/ns/net)" ]; do sleep 0.01; done
ip link add lan up type veth peer name eth0 netns $client; ip addr add 10.1.0.1/24 dev lan
ip link add wan up type veth peer name sink; ip link set sink up; ip addr add 10.2.0.1/24 dev wan
ip neigh add 10.2.0.2 lladdr 02:00:00:00:00:02 dev wan
nsenter -t $client -n sh -c 'ip link set eth0 up; ip addr add 10.1.0.2/24 dev eth0; ip route add default via 10.1.0.1'
nsenter -t $client -n "$1" -IS -c "$2" &
"""
_SYSLOG_SENDER = """
import socket, time
sender = socket.socket(type=socket.SOCK_DGRAM)
while True:
    sender.sendto(b"line", ("10.2.0.2", 514))
    time.sleep(0.05)
"""


def start_routing(conntrack_entries: int) -> None:
    """Forward a trickle of packets, and fill conntrack. Call this in the host's own, isolated network namespace."""
    subprocess.run(
        ["sh", "-ec", _SETUP_SCRIPT, "sh", sys.executable, _SYSLOG_SENDER], check=True, stdout=subprocess.DEVNULL
    )
    with socket.create_server(("0.0.0.0", 81)) as server:
        for number in range(conntrack_entries):
            address = f"127.0.1.{1 + number // _ENTRIES_PER_ADDRESS}"
            port = 10_000 + number % _ENTRIES_PER_ADDRESS
            unreplied = number % UNREPLIED_EVERY == 0
            with socket.socket(type=socket.SOCK_DGRAM if unreplied else socket.SOCK_STREAM) as client:
                client.bind((address, port))
                client.connect((address, 81))
                if unreplied:
                    client.send(b"line")
                    continue
                client.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))  # leaves no socket
                server_side = server.accept()[0]
            server_side.close()
