"""Connects the hosts, their clients and this machine.

The switch's namespace has a bridge with one link to the machine and one to each host, and a second bridge for the back
network. An unreachable route on the machine covers the fleet's addresses, so packets for demo hosts never leave the
machine, even if the link is gone.
"""

from collections.abc import Iterable
from pathlib import Path

from netdiag_demo.fleet.machine import run_command
from netdiag_demo.fleet.plan import ROUTE_METRIC, FleetHost, FleetLayout


def run_ip_batch(lines: Iterable[str], pid: int | None = None) -> None:
    """Run `ip` commands in the network namespace of process `pid`, or in this one. Raises FleetError on failure."""
    nsenter_prefix = [] if pid is None else ["nsenter", "-t", str(pid), "-n"]
    run_command([*nsenter_prefix, "ip", "-batch", "-"], stdin="\n".join(lines) + "\n")


def build_switch(fleet: FleetLayout, switch: int, machine: int) -> None:
    """Create the switch and the machine's link to it. `switch` and `machine` are PIDs in these namespaces."""
    run_ip_batch(
        [
            "link set lo up",
            "link add br0 type bridge stp_state 0 forward_delay 0 mcast_snooping 0",
            f"address add {fleet.switch_address}/24 dev br0",
            "link set br0 up",
            "link add br1 type bridge stp_state 0 forward_delay 0 mcast_snooping 0",
            f"address add {fleet.back_prefix}.2/24 dev br1",
            "link set br1 up",
            f"link add up0 type veth peer name {fleet.machine_interface} netns {machine}",
            "link set up0 master br0 up",
            *(f"route add {net} via {node.address}" for node in fleet.nodes for net in node.role.routes),
        ],
        switch,
    )
    # Bridged packets must not pass the machine's firewall rules.
    bypass_firewall = "for f in /proc/sys/net/bridge/bridge-nf-call-*; do [ ! -e $f ] || echo 0 >$f; done"
    # The simulated clients connect hundreds of times a second and would search long for a free port.
    enable_tw_reuse = "echo 1 >/proc/sys/net/ipv4/tcp_tw_reuse || :"
    run_command(["nsenter", "-t", str(switch), "-n", "sh", "-c", f"{bypass_firewall}; {enable_tw_reuse}"])
    disable_ipv6 = Path(f"/proc/sys/net/ipv6/conf/{fleet.machine_interface}/disable_ipv6")
    if disable_ipv6.exists():
        disable_ipv6.write_text("1")
    run_ip_batch(
        [
            f"route add unreachable {fleet.cidr} metric {ROUTE_METRIC}",
            f"address add {fleet.machine_address}/24 dev {fleet.machine_interface}",
            f"link set {fleet.machine_interface} up",
            # With a permanent neighbor entry, a disconnected host times out instead of "no route to host".
            *(
                f"neighbour add {node.address} lladdr {node.mac} nud permanent dev {fleet.machine_interface}"
                for node in fleet.nodes
            ),
        ]
    )


def attach_hosts(nodes: Iterable[tuple[FleetHost, int]], switch: int) -> None:
    """Create the links between the switch and the hosts, which configure their own ends.

    `nodes` has a PID in the namespaces of each host. It is not used for a guest, which has tap links.
    """
    commands = []
    for node, pid in nodes:
        for link in node.legs:
            if node.is_guest:
                commands.append(f"tuntap add dev {link.port} mode tap")
                # The guest drops GSO frames, which can stall an upload for minutes.
                commands.append(f"link set {link.port} gso_max_segs 1")
            else:
                commands.append(f"link add {link.port} type veth peer name {link.name} address {link.mac} netns {pid}")
            commands.append(f"link set {link.port} master {link.bridge} up")
    run_ip_batch(commands, switch)


def format_host_network(fleet: FleetLayout, node: FleetHost) -> str:
    """Return the `ip -batch` commands with which a host configures its network at startup."""
    addresses = (f"address add {link.address}/24 dev {link.name}\nlink set {link.name} up" for link in node.legs)
    links = (fleet.fill(line) for line in node.role.links)
    return "\n".join(("link set lo up", *addresses, f"route add default via {fleet.switch_address}", *links, ""))


def detach_host(node: FleetHost, switch: int) -> None:
    """Delete a host's links. They are deleted by name, because the namespace may outlive its processes."""
    for link in node.legs:
        run_command(["nsenter", "-t", str(switch), "-n", "ip", "link", "delete", link.port], check=False)
