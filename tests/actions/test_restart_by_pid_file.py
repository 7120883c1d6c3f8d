"""A restart finds a real daemon by a pid file in its user's directory, in root mode and through the gate."""

import subprocess
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest

from bot.core.change.change import Plan
from bot.core.change.host_response import Applied, HostResponse, Stale, parse_response
from bot.core.gate.change_requests import format_change_request
from bot.core.visit.probe import Facts, Reading
from bot.probes import units
from tests.actions.test_on_real_kernels import CATALOG, NO_SSH_CONNECTION, make_plan, make_snapshot
from tests.fakes.gate import GateHost, make_change
from tests.fakes.host import NONCE, FileHost
from tests.shells import SHELLS, SYSTEMS, mark_programs

pytestmark = pytest.mark.needs("root", "service", "setpriv")
PID_FILE = "/run/shop/15-main.pid"
INIT_SCRIPT = f"""#!/bin/sh
[ "$1" = start ] || kill "$(cat /run/daemon)"
setpriv --reuid 4242 sleep 600 </dev/null >/dev/null 2>&1 &
until grep -q '^Uid:.4242' /proc/$!/status; do sleep 0.01; done
echo $! >/run/daemon
install -o 4242 -m 600 /run/daemon {PID_FILE}
"""
BOOT_SCRIPT = """
mount -t tmpfs -o mode=755 run /run; mount -t tmpfs init /etc/init.d
printf %s "$1" >/etc/init.d/shop; chmod 755 /etc/init.d/shop; install -d -o 4242 -m 700 /run/shop
/etc/init.d/shop start; echo ready; read -r _ || kill "$(cat /run/daemon)"
"""


@dataclass(frozen=True)
class Host:
    enter: tuple[str, ...]

    def run(self, script: str) -> str:
        return subprocess.check_output([*self.enter, "sh", "-c", script], text=True)

    def plan_restart(self, **more: Facts) -> Plan:
        facts = units.parse([Reading(self.run(f"echo manager sysv; PLAN=sysv\n{units.SCRIPT}"))], {})
        facts = facts.model_copy(update={"way_in": NO_SSH_CONNECTION})
        return make_plan("service.restart", {"unit": "shop"}, make_snapshot(units=facts, **more))


@pytest.fixture
def host() -> Iterator[Host]:
    boot = ["unshare", "--mount", "sh", "-ec", BOOT_SCRIPT, "sh", INIT_SCRIPT]
    with subprocess.Popen(boot, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as namespace_process:
        assert namespace_process.stdout
        assert namespace_process.stdout.readline() == b"ready\n"
        yield Host(("nsenter", "-t", str(namespace_process.pid), "-m"))


@pytest.fixture(
    params=[
        pytest.param(f"{mode} {name}", marks=mark_programs(*programs))
        for mode in ("root", "gate")
        for name, programs in SYSTEMS.items()
    ]
)
def apply(request: pytest.FixtureRequest, host: Host, tmp_path: Path) -> Iterator[Callable[[Plan], HostResponse]]:
    mode, system = request.param.split()
    if mode == "root":
        root_host = FileHost(tmp_path, SHELLS[system])
        root_host.shell = (*host.enter, *root_host.shell)
        yield lambda plan: root_host.apply(root_host.change(plan))
        return
    with GateHost(tmp_path, system).serve(host.enter) as gate:
        gate.allow("allow read", "allow service.restart host shop")

        def apply_through_gate(plan: Plan) -> HostResponse:
            change = make_change("service.restart", plan)
            answer = gate.send(format_change_request("apply", change, CATALOG, NONCE, int(time.time())))
            assert not answer.refusal
            return parse_response(answer.stdout, answer.status, NONCE, plan)

        yield apply_through_gate


def test_the_restart_is_verified(host: Host, apply: Callable[[Plan], HostResponse]) -> None:
    old_pid = host.run("cat /run/daemon")
    plan = host.plan_restart()
    assert [check.argv for check in plan.verify] == [("netdiag-main-process", "shop")]
    assert isinstance(apply(plan), Applied)
    assert host.run("cat /run/daemon") != old_pid


def test_the_pid_file_is_not_read_as_root(host: Host, apply: Callable[[Plan], HostResponse]) -> None:
    plan = host.plan_restart()
    old_pid = host.run(f"chown 0 {PID_FILE}; cat /run/daemon")
    assert isinstance(apply(plan), Stale)
    assert host.run("cat /run/daemon") == old_pid
