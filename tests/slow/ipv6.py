"""Moves a fleet's faults to IPv6. SSH stays on IPv4."""

import pytest

from netdiag_demo import Fleet

NET = "fd08::"
BACK = "fd09::"


def fill(_fleet: Fleet, text: str) -> str:
    return text.replace("@NET@.", NET).replace("@BACK@.", BACK)


async def use_ipv6(fleet: Fleet, patch: pytest.MonkeyPatch) -> None:
    """Give every interface an IPv6 address with the same last number, and make the faults use these addresses."""
    script = """\
set -e
for link in eth0:$1 eth1:$2 br0:$1 br1:$2; do
    number=$(ip -4 -o address show dev "${link%%:*}" 2>/dev/null | sed -n '1s|.*\\.\\([0-9]*\\)/24 .*|\\1|p')
    [ -z "$number" ] || ip address replace "${link#*:}$number/64" dev "${link%%:*}" nodad
done
"""
    result = await fleet.on_switch(["sh", "-c", script, "sh", NET, BACK])
    assert result.returncode == 0, result.stderr
    for host in fleet.hosts:
        await fleet.sh(host, script, NET, BACK)
    patch.setattr(Fleet, "fill", fill)
