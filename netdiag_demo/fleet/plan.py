"""Defines the hosts of a fleet: their roles, services, names and addresses.

All names and addresses are derived from the instance number. So fleets that run at the same time never share a name,
and the leftovers of a killed fleet can be found. For additional hosts see `netdiag_demo.fleet.extra_hosts`.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

MAX_INSTANCES: Final = 255
MAX_HOSTS: Final = 200
ROUTE_METRIC: Final = 1_000_000  # of the unreachable route, which is only used if the fleet's link is gone

POD: Final = "shop-6d4cf56db6-x7k2p"
POD_NAMESPACE: Final = "web"
POD_UID: Final = "3f0c9a52-7be1-4a8e-9d0b-5c1e6f7a2d43"
POD_ADDRESS: Final = "10.244.3.10"
POD_GATEWAY: Final = "10.244.3.1"
POD_NETWORK: Final = "10.244.3.0/24"

_ACCESS_LOG: Final = "/var/log/access.pipe"
_NGINX_CONF: Final = """\
daemon off;
pid /tmp/nginx.pid;
error_log stderr;
worker_rlimit_nofile 4096;
events { worker_connections 2048; multi_accept on; }
http {
    client_body_temp_path /tmp/body;
    fastcgi_temp_path /tmp/fastcgi;
    proxy_temp_path /tmp/proxy;
    scgi_temp_path /tmp/scgi;
    uwsgi_temp_path /tmp/uwsgi;
    log_format json escape=json '{"time":"$time_iso8601","request_id":"$request_id","client":"$remote_addr",'
        '"host":"$host","request":"$request","status":$status,"bytes":$bytes_sent,"seconds":$request_time}';
    access_log @LOG@ json;
    server {
        listen 80 backlog=4096;
        listen 8080 backlog=64;  # for health checks
        return 200 "sold\\n";
    }
}
""".replace("@LOG@", _ACCESS_LOG)


@dataclass(frozen=True, slots=True)
class HostService:
    """A service in /etc/init.d. `words` is its command; `settings` are further variables in /etc/default/NAME.

    If the first word ends in .py, it is a program from the directory `programs`.
    """

    name: str
    words: tuple[str, ...]
    settings: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class HostRole:
    """The role of a host: its labels, its services and the clients that connect to it.

    `crowd` has the arguments of programs/clients.py: kind, server address ("" for the host's own), port, numbers….
    `routes` are networks behind the host. In texts, @NET@ stands for the first three bytes of the fleet's addresses,
    and @BACK@ for those of its back network.
    """

    labels: Mapping[str, str]
    services: tuple[HostService, ...] = ()
    crowd: tuple[str, ...] = ()
    routes: tuple[str, ...] = ()
    memory: int = 0
    """Memory of a guest with its own kernel, in megabytes. 0 means a host in namespaces of this machine's kernel."""
    modules: tuple[str, ...] = ()
    """Kernel modules that a guest loads at startup."""
    back: bool = False
    """Whether it has a second interface, eth1, in the back network."""
    links: tuple[str, ...] = ()
    """Further network configuration, as lines for `ip -batch`."""
    sysctls: tuple[str, ...] = ()
    start: str = ""
    """Shell lines that run at startup, after the network is configured and before the services start."""
    files: Mapping[str, str] = field(default_factory=dict)
    """Additional files on its disk: text by path, without the leading slash."""
    balances: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    """IPVS services that the inventory expects on it, with their real servers."""


IDLE: Final = HostRole({"role": "spare"})
BUSY: Final = HostRole({"role": "api"}, (HostService("api", ("api.py", "8080")),), ("hold", "", "8080", "800"))
SHOP: Final = HostRole(
    {"role": "ingress"},
    (
        # It stalls nginx for 2 s at a time. A queue of 128 is too short for the 600 clients; one of 4096 is not.
        # Both need the CPU at once after a stall. Otherwise nginx cannot catch up, which is a different fault.
        HostService("log-shipper", ("log_shipper.py", _ACCESS_LOG), {"READY": _ACCESS_LOG, "REALTIME": "yes"}),
        HostService(
            "nginx",
            ("nginx", "-e", "stderr", "-c", "/etc/nginx/nginx.conf"),
            {
                "POD": POD,
                "NAMESPACE": POD_NAMESPACE,
                "UID_": POD_UID,
                "ADDRESS": POD_ADDRESS,
                "GATEWAY": POD_GATEWAY,
                "SYSCTLS": "net.core.somaxconn=128",  # the default in new namespaces before Linux 5.4
                "RELOAD": "HUP",
                "REALTIME": "yes",
            },
        ),
    ),
    ("dial", POD_ADDRESS, "80", "600"),
    (POD_NETWORK,),
    files={"etc/nginx/nginx.conf": _NGINX_CONF},
)
LEAKY: Final = HostRole(
    {"role": "legacy"},
    (HostService("legacy-api", ("leaky_server.py", "legacy-api", "9000", "1024", "128")),),
    ("leak", "", "9000", "300", "60"),
)
ROLES: Final = (IDLE, BUSY, SHOP, LEAKY)


@dataclass(frozen=True, slots=True)
class HostLink:
    """A network link of a host: the interface on the host, and the bridge and port on the switch."""

    name: str
    address: str
    mac: str
    bridge: str
    port: str


@dataclass(frozen=True, slots=True)
class FleetHost:
    """One host of the fleet. SSH uses its first link."""

    name: str
    role: HostRole
    legs: tuple[HostLink, ...]

    @property
    def address(self) -> str:
        """The address where sshd listens."""
        return self.legs[0].address

    @property
    def mac(self) -> str:
        """The MAC address of the first link."""
        return self.legs[0].mac

    @property
    def port(self) -> str:
        """The switch port of the first link."""
        return self.legs[0].port

    @property
    def is_guest(self) -> bool:
        """Whether it has its own kernel."""
        return self.role.memory > 0


@dataclass(frozen=True, slots=True)
class FleetLayout:
    """The hosts, names and addresses of a fleet."""

    instance: int
    nodes: tuple[FleetHost, ...]

    @property
    def machine_interface(self) -> str:
        """The machine's interface to the fleet: the only one in the machine's own network namespace."""
        return f"netdiag{self.instance}"

    @property
    def prefix(self) -> str:
        """The first three bytes of the fleet's addresses, in the range reserved for benchmarks (RFC 2544)."""
        return f"198.18.{self.instance}"

    @property
    def back_prefix(self) -> str:
        """The first three bytes of the back network, which the machine is not connected to."""
        return f"198.19.{self.instance}"

    @property
    def cidr(self) -> str:
        """The fleet's network in CIDR notation."""
        return f"{self.prefix}.0/24"

    @property
    def machine_address(self) -> str:
        """The machine's address in the fleet's network."""
        return f"{self.prefix}.1"

    @property
    def switch_address(self) -> str:
        """The switch's address. Clients connect from it, and it is the hosts' default gateway, which leads nowhere."""
        return f"{self.prefix}.2"

    def fill(self, text: str) -> str:
        """Replace @NET@ and @BACK@ in a text by the fleet's network prefixes."""
        return text.replace("@NET@", self.prefix).replace("@BACK@", self.back_prefix)


def plan_fleet(instance: int, hosts: int, extra_hosts: Sequence[tuple[str, int, HostRole]] = ()) -> FleetLayout:
    """Return the plan of a fleet with 0 to 200 numbered hosts and additional `extra_hosts` (name, last byte, role).

    Numbered hosts after the fourth are idle. Raises ValueError for an invalid number of hosts.
    """
    if not 0 <= hosts <= MAX_HOSTS or not (hosts or extra_hosts):
        raise ValueError(f"a demo fleet has 1 to {MAX_HOSTS} hosts, not {hosts}")
    numbered_hosts = []
    for number in range(1, hosts + 1):
        role = ROLES[number - 1] if number <= len(ROLES) else IDLE
        numbered_hosts.append((f"node-{number}", 10 + number, role))
    return FleetLayout(instance, tuple(_plan_host(instance, *spec) for spec in (*numbered_hosts, *extra_hosts)))


def _plan_host(instance: int, name: str, last_octet: int, role: HostRole) -> FleetHost:
    nets = ("198.18", "198.19") if role.back else ("198.18",)
    links = (
        HostLink(
            name=f"eth{index}",
            address=f"{net}.{instance}.{last_octet}",
            mac=f"02:6e:64:{instance:02x}:{index:02x}:{last_octet:02x}",
            bridge=f"br{index}",
            port=f"port{last_octet}" if index == 0 else f"port{last_octet}.{index}",
        )
        for index, net in enumerate(nets)
    )
    return FleetHost(name, role, tuple(links))
