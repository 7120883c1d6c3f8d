"""A rule allows no more than it says, and only root can influence what the gate allows."""

# ruff: noqa: F811 - the fixtures are imported
import os
import re
import socket
import subprocess
from contextlib import suppress
from pathlib import Path

import pytest

from bot.core.change import host_response
from bot.core.change.change import Argv, HostCheck
from bot.core.path.flow import Flow, bind_flow
from bot.probes import flow_attempts
from tests.core.gate.requests import check, write_record
from tests.fakes.gate import GateHost, frame
from tests.support.gate import (  # noqa: F401
    ACTIONS,
    KEY,
    LIMITS,
    NONCE,
    PROBES,
    VALID_REQUEST,
    gate,
    make_apply_request,
    pytestmark,
    revert,
    running_gate,
    send,
    set_sysctl,
    visit,
)

pytestmark = pytest.mark.needs("root")

NO_PID = "99999999"


def write_route(kind: str, verb: str, **overrides: str) -> str:
    placeholders = {
        "family": "-4",
        "type": "unicast",
        "to": "10.0.0.0/10",
        "table": "main",
        "metric": "0",
        "via": "10.0.0.1",
    }
    return write_record(kind, "route.add", f"route {verb}", **placeholders | overrides)


@pytest.mark.parametrize("key", ["net.ipv4", "net.core", "net.ipv6", "net.ipv6.conf", "net.ipv6.conf.all"])
def test_a_directory_of_sysctls_with_a_secret_cannot_be_read(gate: GateHost, key: str) -> None:
    gate.allow("allow read", "allow sysctl.set host net.*")
    assert "malformed key" in gate.send(VALID_REQUEST.replace(f"{KEY}|equals|4096", f"{key}|equals|")).refusal


def test_rollback_outside_the_limits_needs_a_proven_previous_value(gate: GateHost) -> None:
    gate.allow("allow read", f"allow sysctl.set host {KEY} 1..65535")
    change = set_sysctl(rollback_value="1")
    assert isinstance(send(gate, "apply", change), host_response.Applied)
    assert isinstance(send(gate, "confirm", change), host_response.Confirmed)
    gate.allow(*LIMITS)
    assert f"{KEY} 1`" in gate.send(make_apply_request(revert(change))).refusal
    assert "malformed record" in gate.send(VALID_REQUEST.replace("\tundo|", "\tproven|")).refusal


def test_a_route_must_match_every_word_of_its_rule(gate: GateHost) -> None:
    gate.allow("allow read", "allow route.add host 10.0.0.0/10 main 10.0.0.1 - unicast")
    step = write_route("step", "add")
    absent = write_route("pre", "show") + "|equals|absent"
    assert not check(gate, absent, step, write_route("undo", "delete"))
    assert "/010" in check(gate, write_route("step", "add", to="10.0.0.0/010")), "ip reads it as octal: /8"
    assert "blackhole" in check(gate, write_route("step", "add", type="blackhole"))
    assert "10.0.0.2" in check(gate, absent, step, write_route("undo", "delete", via="10.0.0.2"))


def test_a_routing_rule_for_a_table_allows_no_blackhole(gate: GateHost) -> None:
    gate.allow("allow read", "allow rule.add host 100 all - 7")
    placeholders = {"family": "-4", "priority": "100", "src": "all", "table": "7"}
    assert not check(gate, write_record("step", "rule.add", "rule add", **placeholders))
    assert "blackhole" in check(gate, write_record("step", "rule.add", "rule add", **placeholders, type="blackhole"))


def test_a_process_without_a_name_matches_no_rule_for_a_name(gate: GateHost) -> None:
    gate.allow(*LIMITS, "allow process.realtime host keepalived")
    rule = "`allow process.realtime host -`"
    assert rule in check(gate, write_record("step", "process.realtime", "--rr", process=NO_PID))
    proof = write_record("pre", "process.realtime", "$39", process=NO_PID) + "|equals|0 0"
    undo = write_record("undo", "process.realtime", "--other", process=NO_PID)
    assert rule in check(gate, *VALID_REQUEST.split("\t")[1:], proof, undo)


def test_every_command_of_a_change_is_logged(gate: GateHost) -> None:
    change = set_sysctl()
    steps: tuple[Argv, ...] = change.plan.steps * 25 + (("sysctl", "-w", f"{KEY}=2000"),)
    failing_checks = (HostCheck(about="", argv=("sysctl", "-n", KEY), expect="1"),)
    update = {"steps": steps, "lasting": (("sysctl", "-w", f"{KEY}=3000"),)}
    plan = change.plan.model_copy(update=update | {"precondition": change.plan.precondition + failing_checks})
    send(gate, "apply", change.model_copy(update={"plan": plan}))
    logged = re.findall(rf"{change.id}: (\w*) ?sysctl.set pid=0 {KEY} (\d+)", gate.syslog.read_text())
    assert logged[-3:] == [("", "2000"), ("lasting", "3000"), ("undo", "128")]


@pytest.mark.parametrize(("name", "mode"), [("limits", 0o664), ("limits", 0o646), ("", 0o777)])
def test_limits_that_others_can_write_refuse_everything(gate: GateHost, name: str, mode: int) -> None:
    path = gate.root / name
    original_mode = path.stat().st_mode
    path.chmod(mode)
    refusal = gate.send(f"visit|{NONCE}|1").refusal
    path.chmod(original_mode)
    assert "writable only by root" in refusal


def test_a_ledger_of_another_user_is_not_trusted(gate: GateHost) -> None:
    ledger = gate.root / "ledger"
    ledger.mkdir(mode=0o700, exist_ok=True)
    os.chown(ledger, 1, 1)
    refusals = [
        gate.send(make_apply_request(set_sysctl()).replace("apply", verb, 1)).refusal for verb in ("check", "apply")
    ]
    os.chown(ledger, 0, 0)
    assert all(f"{ledger} and its parent" in refusal for refusal in refusals)


def test_the_scripts_reveal_no_files_and_no_services_without_a_rule(gate: GateHost) -> None:
    assert "malformed argument" in gate.send("run|preflight|/root/.ssh/id_ed25519").refusal
    assert not gate.send("run|preflight|rc-service|/var/lib/rancher/rke2/bin/crictl").refusal
    gate.allow()
    assert "`allow read`" in gate.send("run|services").refusal


def test_a_flow_needs_its_port_protocol_and_pid(gate: GateHost) -> None:
    assert "incomplete" in gate.send(f"visit|{NONCE}|1\twith|flow_to|127.0.0.1\twith|flow_protocol|tcp").refusal


def test_a_stalled_syslog_daemon_does_not_block_a_request(tmp_path: Path) -> None:
    gate = GateHost(tmp_path / "gate")
    address = str(tmp_path / "log")
    private_dev_script = (
        f'mount -t tmpfs tmpfs /dev; mknod -m 666 /dev/null c 1 3; ln -s {address} /dev/log; exec sh "$0"'
    )
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as daemon:
        daemon.bind(address)
        with suppress(BlockingIOError):
            while True:  # each sender has a limit of its own, which must not be the one that is reached
                with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as sender:
                    sender.sendto(b"unread", socket.MSG_DONTWAIT, address)
        argv = ["unshare", "--mount", "sh", "-ec", private_dev_script, gate.root / "current/gate"]
        result = subprocess.run(argv, input=frame("unknown"), capture_output=True, timeout=30, check=True)
    assert b"netdiag-refused" in result.stdout


def test_each_visit_is_logged_in_one_line(gate: GateHost) -> None:
    probe = bind_flow(flow_attempts.PROBE, Flow(to="127.0.0.1", port=9, attempts=1))
    visit(gate, PROBES["identity"], PROBES["netns"])
    visit(gate, probe)
    gate.allow("allow read", "allow connect host")
    visit(gate, probe)
    plain, refused, connected = gate.syslog.read_text().splitlines()
    assert plain == "visit: probes: identity netns"
    assert refused.startswith(f"visit: refused: {gate.limits} needs the line `allow connect host 127.0.0.1 9 tcp`;")
    flow = "flow_to=127.0.0.1 flow_port=9 flow_protocol=tcp flow_pid=0 flow_attempts=1"
    assert connected == f"visit: {flow} probes: flow_attempts"
