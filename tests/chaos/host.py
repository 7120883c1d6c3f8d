"""A host of the demo fleet with a container whose setting is changed, and queries of its actual state.

The host is queried without SSH (`Fleet.exec`), so the results do not depend on the code under test.
"""

import asyncio
from dataclasses import dataclass

import asyncssh

from bot.actions._common import check_in_namespace, check_same_process
from bot.core.change.action import Action, Params, Refused
from bot.core.change.change import HostCheck, Plan, Undo
from bot.core.report.report import Risk
from bot.core.visit.snapshot import Snapshot
from netdiag_demo import Fleet

KEY = "net.core.somaxconn"
WORK_DIR = "/chaos"
"""The campaign's files on a host. It stays writable whatever happens to the host's other directories."""

PREPARE_SCRIPT = """
mkdir -p /chaos && mount --bind /chaos /chaos
[ -p /chaos/at ] || mkfifo /chaos/at /chaos/go
rm -f /chaos/hold-* /chaos/runs /chaos/skew

# gate NAME: stops the program that asks, once, if the campaign wants to do something at that very moment.
cat >/chaos/gate <<'END'
if mv "/chaos/hold-$1" /chaos/held 2>/dev/null; then echo here >/chaos/at; read -r go </chaos/go; fi
echo open
END

# set PID VALUE LINE: the step of the test action. Every execution leaves a line.
cat >/chaos/set <<'END'
echo "$3" >>/chaos/runs || exit 1
nsenter -t "$1" -n sysctl -qw "net.core.somaxconn=$2" || exit 1
sh /chaos/gate step >/dev/null
END

# The hosts share the machine's clock, so a host whose clock is off has a `date` that is off.
cat >/usr/sbin/date <<'END'
#!/bin/sh
[ "$*" = +%s ] && [ -s /chaos/skew ] || exec /usr/bin/date "$@"
echo $(($(/usr/bin/date +%s) + $(cat /chaos/skew)))
END
chmod 755 /usr/sbin/date
"""

START_CONTAINER = """
setsid unshare --net sleep 1000000 </dev/null >/dev/null 2>&1 &
until space=$(readlink "/proc/$!/ns/net") && [ "$space" != "$(readlink /proc/self/ns/net)" ]; do sleep 0.02; done
nsenter -t "$!" -n sysctl -qw "net.core.somaxconn=$1"
echo "$!" "$space" "$(awk '{ sub(/.*\\) /, ""); print $20 }' "/proc/$!/stat")"
"""

READ_VALUE = """
[ "$(readlink "/proc/$1/ns/net")" = "$2" ] || exit 0
exec nsenter -t "$1" -n cat /proc/sys/net/core/somaxconn
"""


class SetInContainer(Params):
    """A container, by its first process, and the values before and after."""

    pid: int
    start_time: int
    netns: str
    old: int
    new: int
    mark: str
    """Begins every line that this change leaves on the host."""


def plan(params: SetInContainer, _snapshot: Snapshot) -> Plan | Refused:
    """Plan the write, its undo, and the checks before and after."""
    pid = str(params.pid)
    identity_checks = (
        check_in_namespace(pid, params.netns, "the container"),
        check_same_process(params.pid, params.start_time),
        HostCheck(about="the campaign's gate", argv=("sh", f"{WORK_DIR}/gate", "look"), expect="open"),
    )
    value_check = HostCheck(about=KEY, argv=("nsenter", "-t", pid, "-n", "sysctl", "-n", KEY), expect=str(params.old))
    step = ("sh", f"{WORK_DIR}/set", pid)
    return Plan(
        steps=((*step, str(params.new), f"{params.mark} set"),),
        precondition=(*identity_checks, value_check),
        inverse=((*step, str(params.old), f"{params.mark} back"),),
        verify=(*identity_checks, value_check.model_copy(update={"expect": str(params.new)})),
        risk=Risk.LOW,
        summary=f"{KEY} {params.old} -> {params.new} in the container",
        impact="none",
        undo=Undo(summary=f"{KEY} {params.new} -> {params.old} in the container", impact="none"),
    )


ACTION = Action(name="chaos.set", title="Set a value and count it", params=SetInContainer, reads=(), plan=plan)


@dataclass
class ChaosHost:
    """One host. Each trial starts a new container."""

    fleet: Fleet
    name: str
    pid: int = 0
    netns: str = ""
    """As the kernel writes it: "net:[4026532414]"."""
    start_time: int = 0

    async def sh(self, script: str, *args: str, within: float = 30.0) -> str:
        """Run a script as root on the host. Raises FleetError if it fails."""
        return await self.fleet.sh(self.name, script, *args, within=within)

    async def prepare(self) -> None:
        """Install what the campaign needs. Again after a reboot."""
        await self.sh(PREPARE_SCRIPT)

    async def start_container(self, value: int) -> None:
        """Start a container whose setting has this value."""
        pid, netns, start_time = (await self.sh(START_CONTAINER, str(value))).split()
        self.pid, self.netns, self.start_time = int(pid), netns, int(start_time)

    async def stop_container(self) -> None:
        """End the container. Its network namespace, and so its setting, are gone."""
        await self.sh('[ "$(readlink "/proc/$1/ns/net")" != "$2" ] || kill -KILL "$1"', str(self.pid), self.netns)
        while await self.value() is not None:
            await asyncio.sleep(0.02)

    async def value(self) -> int | None:
        """The container's setting, from its kernel. None: there is no such container any more."""
        output = await self.sh(READ_VALUE, str(self.pid), self.netns)
        return int(output) if output else None

    async def set_manually(self, value: int) -> None:
        """Somebody logs in and sets another value."""
        await self.sh('nsenter -t "$1" -n sysctl -qw "net.core.somaxconn=$2"', str(self.pid), str(value))

    async def runs(self, mark: str) -> list[str]:
        """What was executed for a change, in order: "set" and "back", from the host's own file."""
        lines = (await self.sh("cat /chaos/runs 2>/dev/null || :")).splitlines()
        return [line.split()[1] for line in lines if line.split()[0] == mark]

    async def ledger(self, change: str) -> str:
        """The state of a change in the host's ledger, or ""."""
        output = await self.sh('cat "/var/lib/netdiag/changes/$1/state" 2>/dev/null || :', change)
        return output.split()[0] if output else ""

    async def wait_at_gate(self) -> None:
        """Wait until a program has stopped at the gate that was closed."""
        await self.sh("read -r here </chaos/at", within=60.0)

    async def open_gate(self) -> None:
        """Let the program at the gate continue. It may have been killed in the meantime."""
        await self.sh("timeout 2 sh -c 'echo go >/chaos/go' || :")

    async def close_gate(self, gate: str) -> None:
        """Let the next program that comes to this gate stop there."""
        await self.sh(': >"/chaos/hold-$1"', gate)

    async def public_key(self) -> str:
        """The host's public key, as a line of known_hosts has it."""
        return " ".join((await self.sh("cat /etc/ssh/ssh_host_ed25519_key.pub")).split()[:2])

    async def change_key(self) -> None:
        """Give the host another key, as a new installation has."""
        key = asyncssh.generate_private_key("ssh-ed25519")
        script = """cd /etc/ssh && printf '%s' "$1" >key.new && chmod 600 key.new && mv key.new ssh_host_ed25519_key
            printf '%s' "$2" >ssh_host_ed25519_key.pub"""
        await self.sh(script, key.export_private_key("openssh").decode(), key.export_public_key("openssh").decode())
