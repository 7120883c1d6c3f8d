"""A healthy server under load raises no false alarm."""

import contextlib
from collections.abc import Callable

from tests.machines.clients import clients, http_request
from tests.machines.controller import Netdiag
from tests.machines.machine import Machine
from tests.machines.web_server import PAGES, start_web_server

RUNS = 10
MAX_LOAD_SECONDS = 1500


def test_ten_diagnoses_of_a_loaded_server_exit_0(machine: Machine, netdiag: Netdiag) -> None:
    start_web_server(machine)
    with contextlib.ExitStack() as stack:
        loads = [
            stack.enter_context(clients(machine, 80, rate=50, send=http_request(page), at_most=MAX_LOAD_SECONDS))
            for page in PAGES
        ]
        runs = [netdiag.cli("run", "web") for _ in range(RUNS)]
        request_counts = [load.measure(2) for load in loads]
    assert all(counts.ok and not counts.failed for counts in request_counts), request_counts
    for run in runs:
        assert run.status == 0, run.stdout + run.stderr
    assert netdiag.pending() == []


def test_checks_of_the_kernel_log_do_not_apply_in_a_container(machine: Machine, netdiag: Netdiag) -> None:
    assert machine.run("dmesg").status != 0
    host = netdiag.diagnose(machine)
    assert host["status"] == "ok"
    assert {"link-flaps", "device-leaked", "checksums-fail"} <= set(host["not_applicable"])


def test_an_unprivileged_container_is_healthy(boot: Callable[..., Machine], controller: Machine) -> None:
    """LXC containers usually have a user namespace, in which root lacks the capabilities of the machine's root."""
    machine = boot("web", "--private-users=pick", "--private-users-ownership=chown")
    assert machine.sh("cat /proc/1/uid_map").split()[1] != "0"
    start_web_server(machine)
    netdiag = Netdiag(controller)
    netdiag.add(machine)
    result = netdiag.cli("run", "web")
    assert result.status == 0, result.stdout + result.stderr
