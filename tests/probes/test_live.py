"""The complete program finds real faults on a real kernel, in every shell."""

import json
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Mapping
from functools import cache
from typing import Any

import pytest

from bot.core.visit.output import parse_output
from bot.core.visit.probe import Unknown
from bot.core.visit.program import compose_program, with_dependencies
from bot.core.visit.recording import dump_recording, load_recording, make_recording, replay_recording
from bot.probes import catalog
from tests.probes import host

SHELLS = {"dash": ("dash",), "bash": ("bash",), "busybox ash": ("busybox", "sh")}
NONCE = "0123456789abcdef0123456789abcdef"
PROBES = with_dependencies(catalog(), catalog())
AWAY = ("unshare", "--net", "--pid", "--mount", "--fork", "--kill-child", "--mount-proc")


def _skip_reason() -> str:
    if os.geteuid() != 0:
        return "needs root: it makes namespaces"
    missing = [tool for tool in ("unshare", "ip", "ss", "nsenter") if not shutil.which(tool)]
    if missing:
        return f"needs {', '.join(missing)}"
    tried = subprocess.run([*AWAY, "true"], capture_output=True, text=True, check=False)
    return "" if tried.returncode == 0 else f"no namespaces here: {tried.stderr.strip()}"


pytestmark = pytest.mark.skipif(bool(reason := _skip_reason()), reason=reason)


@cache
def run_visit(shell: tuple[str, ...]) -> tuple[Mapping[str, Any], Mapping[str, Any]]:
    """Return what the host created and measured itself, and what a visit found.

    One visit serves all tests of a shell.
    """
    with tempfile.NamedTemporaryFile("w", suffix=".sh") as program:
        program.write(compose_program(PROBES, nonce=NONCE, window=1.0))
        program.flush()
        argv = [*AWAY, sys.executable, host.__file__, program.name, *shell]
        done = subprocess.run(argv, capture_output=True, text=True, timeout=120, check=True)
    made = json.loads(done.stdout)
    outcomes = parse_output(made["stdout"].encode("latin-1"), PROBES, nonce=NONCE, root=True)
    return made, outcomes


@pytest.fixture(params=SHELLS.values(), ids=SHELLS.keys())
def shell(request: pytest.FixtureRequest) -> tuple[str, ...]:
    if not shutil.which(request.param[0]):
        pytest.skip(f"no {request.param[0]} here")
    return request.param


def test_every_probe_has_its_evidence(shell) -> None:
    made, outcomes = run_visit(shell)
    assert made["stderr"] == ""
    unknown = {name: found.reason for name, found in outcomes.items() if isinstance(found, Unknown) and found.applies}
    assert unknown == dict.fromkeys(("checks", "scripts"), "/etc/netdiag/runbooks does not exist")


def test_the_full_queue_is_seen_in_every_sample_with_its_owner(shell) -> None:
    made, outcomes = run_visit(shell)
    samples = [
        next(q for q in facts.listeners if q.port == made["queue"]["port"]) for facts in outcomes["listen_queues"]
    ]
    assert [(q.recv_q, q.send_q, q.inode, q.pid, q.netns_label) for q in samples] == [
        (4, 3, made["queue"]["inode"], made["queue"]["pid"], "host")
    ] * 3
    assert samples[0].netns == str(made["netns"])
    assert samples[0].process.startswith("python")
    # the socket's own drops rise with each connection attempt, and are all that the namespace counted
    assert 0 < samples[0].drops <= samples[2].drops <= made["overflows"]


def test_silent_peer_is_reported_with_its_unacknowledged_bytes(shell) -> None:
    made, outcomes = run_visit(shell)
    (peer,) = (peer for peer in outcomes["silent_peers"][0].peers if peer.netns == str(made["hanging"]))
    assert (peer.address, peer.port, peer.client) == (host.DEAD_SERVER, 2049, False)
    assert (peer.connections, peer.connects, peer.waiting) == (host.HANGING, 0, 1000 * host.HANGING)
    assert peer.local.partition(":")[0] == "198.51.100.1"
    assert peer.tries >= 1
    assert 0.2 < peer.seconds < 100


def test_namespace_without_queued_connections_is_not_entered(shell) -> None:
    made, outcomes = run_visit(shell)
    looked_into = {q.netns for facts in outcomes["listen_queues"] for q in facts.listeners}
    assert looked_into == {str(made["netns"]), str(made["inside"]["netns"])}
    waiting = max(q.recv_q for q in outcomes["listen_queues"][0].listeners if q.netns == str(made["inside"]["netns"]))
    assert waiting == host.QUEUED
    # with busybox's timeout the sections do not share a shell, so this probe does not know what changed before
    known = set(outcomes["sysctl_net"][0].namespaces)
    known -= {str(made["hanging"])}  # where segments are sent again
    assert known == looked_into or (shell[0] == "busybox" and known > looked_into)


def test_overflows_are_counted_within_the_window_only(shell) -> None:
    made, outcomes = run_visit(shell)
    (facts,) = outcomes["tcp_ext"]
    here = facts.namespaces[str(made["netns"])]
    inside = facts.namespaces[str(made["inside"]["netns"])]
    assert 0 < here.delta["ListenOverflows"] < here.value["ListenOverflows"] <= made["overflows"]
    assert here.rate["ListenOverflows"] == pytest.approx(here.delta["ListenOverflows"] / facts.seconds, rel=0.05)
    assert inside.delta["ListenOverflows"] == 0
    assert inside.value["PassiveOpens"] == host.CLOSE_WAIT + host.RESET + host.FOREIGN_SOCKETS + host.QUEUED


def test_detached_and_close_wait_sockets_are_counted_separately(shell) -> None:
    made, outcomes = run_visit(shell)
    (facts,) = outcomes["socket_fds"]
    leaker = next(p for p in facts.processes if p.pid == made["inside"]["pid"])
    assert leaker.detached == host.RESET
    assert leaker.by_state["close_wait"] == host.CLOSE_WAIT
    assert leaker.netns == str(made["inside"]["netns"])
    assert leaker.fd_limit > 0
    assert facts.listeners[str(made["queue"]["inode"])] == made["queue"]["pid"]


def test_unusual_process_names_are_preserved(shell) -> None:
    made, outcomes = run_visit(shell)
    (facts,) = outcomes["socket_fds"]
    names = {p.pid: p.process for p in facts.processes}
    assert names[made["queue"]["pid"]] == "python [/]x"
    assert names[made["inside"]["pid"]] == "[/]x ) S 1 1 1 "
    assert names[made["estranged"]] == r"a\u2028b\x0d\x1b[31m"
    assert {acceptor.process for acceptor in outcomes["acceptors"][0].acceptors} == {"python [/]x"}


def test_sockets_of_another_namespace_are_not_taken_for_detached(shell) -> None:
    made, outcomes = run_visit(shell)
    (facts,) = outcomes["socket_fds"]
    estranged = next(p for p in facts.processes if p.pid == made["estranged"])
    assert estranged.by_state == {"established": 2 * host.FOREIGN_SOCKETS}
    assert estranged.detached == 0
    assert estranged.netns == str(made["netns"])


def test_sysctls_are_read_per_namespace(shell) -> None:
    made, outcomes = run_visit(shell)
    (spaces,), (parameters,) = outcomes["netns"], outcomes["sysctl_net"]
    outer = str(made["netns"])
    inner = str(made["inside"]["netns"])
    assert set(spaces.namespaces) == {outer, inner, *(str(made[name]) for name in ("calm", "busy", "hanging"))}
    assert spaces.namespaces[outer].host
    assert (spaces.namespaces[inner].pid, spaces.namespaces[inner].processes) == (made["inside"]["pid"], 1)
    assert parameters.namespaces[inner]["net.core.somaxconn"] == "77"
    assert parameters.namespaces[outer]["net.core.somaxconn"] != "77"
    assert next(q for q in outcomes["listen_queues"][-1].listeners if q.netns == inner).send_q == 77


def test_socket_counts_match_the_kernel(shell) -> None:
    made, outcomes = run_visit(shell)
    (facts,) = outcomes["sockstat"]
    assert facts.namespaces[str(made["inside"]["netns"])].tcp6_inuse == 1 + host.CLOSE_WAIT
    assert facts.tcp_alloc >= facts.tcp_inuse_all
    words = made["inside_sockstat"].split()
    assert facts.namespaces[str(made["inside"]["netns"])].tcp_inuse == int(words[words.index("TCP:") + 2])


def test_a_visit_changes_nothing(shell) -> None:
    made, _ = run_visit(shell)
    assert made["sysctls_after"] == made["sysctls_before"]
    assert len(made["sysctls_before"]) > 100


def test_replayed_recording_gives_the_same_outcomes(shell) -> None:
    made, outcomes = run_visit(shell)
    recording = make_recording(
        made["stdout"].encode("latin-1"), PROBES, NONCE, host="h", taken="2024-01-01T00:00:00Z", root=True
    )
    again = "fedcba9876543210fedcba9876543210"
    stdout = replay_recording(load_recording(dump_recording(recording)), compose_program(PROBES, nonce=again))
    assert parse_output(stdout, PROBES, nonce=again, root=True) == outcomes


NOBODY = ("setpriv", "--reuid", "65534", "--regid", "65534", "--clear-groups", "sh")
NO_PTRACE = ("setpriv", "--bounding-set=-sys_ptrace", "--inh-caps=-sys_ptrace", "sh")


@pytest.fixture(params=[NOBODY, NO_PTRACE], ids=["nobody", "root without CAP_SYS_PTRACE"])
def login(request: pytest.FixtureRequest) -> tuple[str, ...]:
    if not shutil.which("setpriv"):
        pytest.skip("no setpriv here")
    return request.param


def test_unprivileged_login_reads_the_host_queue_and_counters(login) -> None:
    made, outcomes = run_visit(login)
    lost = {name for name, outcome in outcomes.items() if isinstance(outcome, Unknown) and outcome.applies}
    needs_root = {probe.name for probe in PROBES if probe.root}
    assert lost <= {"kernel_log"} | needs_root, "everybody may read the kernel's log on some hosts"
    samples = [
        next(q for q in facts.listeners if q.port == made["queue"]["port"]) for facts in outcomes["listen_queues"]
    ]
    assert [(q.recv_q, q.send_q, q.netns_label) for q in samples] == [(4, 3, "host")] * 3
    here = outcomes["tcp_ext"][0].namespaces[str(made["netns"])]
    assert 0 < here.delta["ListenOverflows"] < here.value["ListenOverflows"] <= made["overflows"]
    assert outcomes["sysctl_net"][0].namespaces[str(made["netns"])]["net.core.somaxconn"].isdecimal()


def test_unprivileged_login_lists_namespaces_and_reports_denied_reads(login) -> None:
    made, outcomes = run_visit(login)
    (spaces,), (counts,), (sockets,) = outcomes["netns"], outcomes["sockstat"], outcomes["socket_fds"]
    assert [space.id for space in spaces.namespaces.values() if space.host] == [str(made["netns"])]
    made_so = {made["netns"], made["inside"]["netns"], made["calm"], made["busy"], made["hanging"]}
    assert len(spaces.namespaces) == len(made_so)
    assert len(spaces.nameless) == len(spaces.namespaces) - 1
    assert spaces.unseen == []
    inside = next(space for space in spaces.namespaces.values() if space.pid == made["inside"]["pid"])
    words = made["inside_sockstat"].split()
    assert counts.namespaces[inside.id].tcp_inuse == int(words[words.index("TCP:") + 2])
    assert len(sockets.unseen) == 1
    assert "cannot be read: permission denied" in sockets.unseen[0]
