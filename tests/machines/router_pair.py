"""A pair of keepalived routers."""

import time
from collections.abc import Callable
from typing import Any

import pytest

from tests.machines.controller import Netdiag
from tests.machines.machine import Machine
from tests.machines.network import GATEWAY
from tests.support.waiting import wait_until

CONFIG = "/etc/keepalived/keepalived.conf"
ADDRESS = f"{GATEWAY.rpartition('.')[0]}.230"
# The script makes `keepalived -t` fail with a security warning, as many production configurations do.
ROUTER_CONFIG = """
global_defs {{
}}
vrrp_script healthy {{
    script "/usr/bin/test ! -e /run/unhealthy"
    interval 1
}}
vrrp_instance VI_1 {{
    state BACKUP
    interface host0
    virtual_router_id 51
    priority {priority}
    advert_int 1
    virtual_ipaddress {{
        {address}/24
    }}
    track_script {{
        healthy
    }}
}}
"""
DROP_VRRP = """
nft add table inet test
nft add chain inet test vrrp '{ type filter hook %s priority 0; }'
nft add rule inet test vrrp ip protocol 112 drop
"""

HAS_VIP = f"ip -o address show to {ADDRESS} | grep -q ."


def start_keepalived(router: Machine, priority: int) -> None:
    router.write(CONFIG, ROUTER_CONFIG.format(priority=priority, address=ADDRESS))
    router.sh("systemctl start keepalived")


class Pair:
    """`web` is the master, and `standby` the backup."""

    def __init__(self, master: Machine, backup: Machine, netdiag: Netdiag) -> None:
        self.master = master
        self.backup = backup
        self.netdiag = netdiag

    def holders(self) -> list[Machine]:
        return [router for router in (self.master, self.backup) if router.run(HAS_VIP).status == 0]

    def stays_on(self, router: Machine) -> bool:
        """Waits for longer than keepalived needs to take the address over."""
        wait_until(lambda: self.holders() == [router], f"the address to be on {router.name} alone")
        time.sleep(6)
        return self.holders() == [router]

    def failovers(self) -> int:
        return self.backup.sh("journalctl -u keepalived").count("Entering MASTER STATE")

    def steps(self, finding: str) -> list[dict[str, Any]]:
        """The manual steps of a finding on the master."""
        hosts = {host["host"]: host for host in self.netdiag.json("run", "all", "vrrp")["hosts"]}
        findings = {host["id"]: host for host in hosts[self.master.name]["findings"]}
        return findings[finding]["by_hand"]

    def follow(self, step: dict[str, Any]) -> str:
        return (self.backup if step["on"] == self.backup.name else self.master).sh(step["run"])


@pytest.fixture
def pair(machine: Machine, boot: Callable[..., Machine], netdiag: Netdiag) -> Pair:
    routers = Pair(machine, boot("standby"), netdiag)
    netdiag.add(routers.backup)
    start_keepalived(routers.master, 150)
    routers.master.wait_until(HAS_VIP)
    start_keepalived(routers.backup, 100)
    return routers
