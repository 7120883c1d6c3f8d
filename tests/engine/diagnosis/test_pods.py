"""Tests that the table of a node's namespaces shows exactly what was read: no mixed scopes, no invented zeros."""

import json
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

from bot.adapters.files.playbooks.case_facts import build_outcome
from bot.adapters.slack.views import pods as slack
from bot.blockkit import find_violations
from bot.core.hosts.host import FailureCause, Host, HostFailure
from bot.core.report.pods import COLUMNS, HostPods, PodsReport, PodsRow, find_row_problems, pods_exit_status, sort_rows
from bot.core.report.pods_text import HEADINGS, format_cells, format_text_table, group_unknown_cells, summarize_pods
from bot.core.visit import recording as recordings
from bot.core.visit.output import parse_output
from bot.core.visit.program import compose_program, with_dependencies
from bot.core.visit.snapshot import ProbeOutcome, Snapshot
from bot.engine.diagnosis.pods import (
    NAMESPACE_CHANGED,
    NAMESPACE_INACCESSIBLE,
    PODS_PROBES,
    PROCESSES_NOT_READ,
    SHARED_NAMESPACE,
    build_pods_table,
)
from bot.probes import catalog
from netdiag_demo.fleet.replay import write_recorded_inventory
from tests.fakes.clock import START
from tests.fakes.hostile_text import HOSTILE_TEXTS, find_unescaped_markup

ROOT = Path(__file__).parents[3]
CATALOG = catalog()
HOST = Host(name="node-3", address="192.0.2.3")
NONCE = "0123456789abcdefghij"


def load_recorded_table(name: str) -> HostPods:
    kept = recordings.load_recording((ROOT / "netdiag_demo/fleet/recordings" / f"{name}.yaml").read_text(), name)
    probes = with_dependencies(PODS_PROBES, CATALOG)
    printed = recordings.replay_recording(kept, compose_program(probes, nonce=NONCE))
    outcomes = parse_output(printed, probes, nonce=NONCE, root=True)
    return build_pods_table(HOST, Snapshot("node-3", START, 3.0, "replay", outcomes))


POD = {"id": "2", "label": "web/shop", "pod": "web/shop", "container": "shop", "pid": 50, "processes": 3}
NETNS = {"namespaces": {"1": {"id": "1", "label": "host", "host": True, "pid": 1}, "2": POD}}
COUNTS = {"used": 9, "tcp_inuse": 3, "tcp6_inuse": 1, "tcp_tw": 2, "udp_inuse": 1, "udp6_inuse": 1}
RATES = {
    "value": {"ListenOverflows": 9, "ListenDrops": 9, "RetransSegs": 5, "OutSegs": 100, "PassiveOpens": 1},
    "delta": {"RetransSegs": 10, "OutSegs": 990},
    "rate": {"ListenOverflows": 0.0, "ListenDrops": 0.0, "RetransSegs": 3.3, "PassiveOpens": 2.0, "ActiveOpens": 0.5},
}
SHOP = {"pid": 50, "process": "shop", "netns": "2", "sockets": 7, "by_state": {"close_wait": 2}, "fd_limit": 100}
QUEUE = {"netns": "2", "local": "0.0.0.0:80", "inode": 7, "send_q": 128, "process": "shop"}


def make_table(*, not_root: str = "", **facts: Any) -> HostPods:
    given: dict[str, Any] = {
        "netns": NETNS,
        "sockstat": {"namespaces": {"1": COUNTS, "2": COUNTS}},
        "tcp_ext": {"seconds": 3.0, "namespaces": {"1": RATES, "2": RATES}},
        "socket_fds": {"processes": [SHOP], "total": 7},
        "listen_queues": {"listeners": [QUEUE]},
    } | facts
    outcomes: dict[str, ProbeOutcome] = {
        name: build_outcome(ROOT / "case.yaml", CATALOG[name], value) for name, value in given.items()
    }
    return build_pods_table(HOST, Snapshot("node-3", START, 3.0, "replay", outcomes, not_root_reason=not_root))


def row(host: HostPods, label: str) -> PodsRow:
    [found] = [row for row in host.rows if row.label == label]
    return found


def test_unhealthy_pod_is_listed_before_the_host() -> None:
    found = load_recorded_table("node-3")
    assert [line.label for line in found.rows][1:] == ["host"]
    shop = found.rows[0]
    assert shop.pod.endswith("/" + shop.pod.split("/")[1])
    assert shop.values["queue"] == 129
    assert shop.values["queue_limit"] == 128
    assert shop.values["full_queues"] == 1
    assert (shop.values["overflows"] or 0) > 0
    assert shop.hurts[0].severity == "critical"
    assert shop.fullest == "nginx on 0.0.0.0:80"
    assert found.known
    assert not found.rows[1].hurts


def test_leak_is_shown_with_its_process() -> None:
    found = load_recorded_table("node-4")
    [host] = found.rows
    assert (host.values["close_wait"] or 0) > 100
    assert (host.values["detached"] or 0) > 100
    assert host.holders[0].process == "legacy-api"
    assert {hurt.say.split()[-1] for hurt in host.hurts} >= {"CLOSE_WAIT", "held"}


def test_values_are_attributed_to_their_own_namespace() -> None:
    found = row(make_table(), "web/shop")
    assert found.values == {
        "sockets": 9,
        "tcp": 4,
        "time_wait": 2,
        "udp": 2,
        "overflows": 0.0,
        "drops": 0.0,
        "retransmits": 3.3,
        "accepted": 2.0,
        "opened": 0.5,
        "retransmit_share": 0.01,
        "descriptors": 7,
        "close_wait": 2,
        "detached": 0,
        "fd_fill": 0.07,
        "listeners": 1,
        "queue": 0,
        "queue_limit": 128,
        "full_queues": 0,
    }
    assert set(found.values) == {column.name for column in COLUMNS}
    host = row(make_table(), "host")
    assert (host.values["descriptors"], host.values["listeners"], host.values["tcp"]) == (0, 0, 4)


def test_failed_probe_makes_only_its_columns_unknown() -> None:
    found = make_table(sockstat={"unknown": "timed out after 5 s"})
    assert not found.known
    for line in found.rows:
        assert line.values["sockets"] is None
        assert line.unknown["sockets"] == "sockstat: timed out after 5 s"
        assert line.values["accepted"] == 2.0
    [doubt] = [doubt for doubt in group_unknown_cells(found) if "timed out" in doubt.reason]
    assert doubt.everywhere
    assert format_cells(found.rows[0])[HEADINGS.index("sockets") :][:3] == ("?", "?", "?")
    assert "not everything was read" in summarize_pods(found)


@pytest.mark.parametrize("probe", ["sockstat", "tcp_ext", "socket_fds", "listen_queues"])
def test_missing_probe_is_never_shown_as_zero(probe: str) -> None:
    whole = make_table()
    found = make_table(**{probe: {"unknown": "ss: not found"}})
    for before, after in zip(sort_rows(whole.rows), sorted(found.rows, key=lambda r: r.netns), strict=False):
        assert set(after.unknown) == {name for name, value in after.values.items() if value is None}
        assert set(before.values) == set(after.values)
    lost = {name for line in found.rows for name in line.unknown}
    assert lost
    assert all(found.rows[0].values[name] is None for name in lost)


def test_a_namespace_that_came_or_went_is_unknown() -> None:
    found = row(make_table(sockstat={"namespaces": {"1": COUNTS}}, tcp_ext={"namespaces": {"1": RATES}}), "web/shop")
    assert found.unknown["sockets"] == NAMESPACE_CHANGED
    assert found.unknown["drops"] == NAMESPACE_CHANGED


def test_an_underflown_count_and_a_reset_counter_are_unknown() -> None:
    rates = RATES | {"rate": {"ListenDrops": 0.0}, "delta": {}}
    found = row(
        make_table(
            sockstat={"namespaces": {"2": COUNTS | {"used": None}}},
            tcp_ext={"namespaces": {"2": rates}},
        ),
        "web/shop",
    )
    assert "underflowed" in found.unknown["sockets"]
    assert "reset" in found.unknown["overflows"]
    assert found.unknown["opened"] == "no counter ActiveOpens"
    assert found.values["retransmit_share"] is None


def test_partial_descriptor_scan_gives_a_lower_bound_or_unknown() -> None:
    found = make_table(socket_fds={"processes": [SHOP], "total": 40, "unwalked": 12})
    shop = row(found, "web/shop")
    host = row(found, "host")
    assert set(shop.at_least) == {"descriptors", "close_wait", "detached"}
    assert format_cells(shop)[HEADINGS.index("fds")] == "≥7"
    assert host.values["descriptors"] is None
    assert host.unknown["descriptors"] == PROCESSES_NOT_READ


def test_queue_full_in_only_one_sample_is_not_counted_as_full() -> None:
    samples = [{"listeners": [QUEUE | {"recv_q": full}]} for full in (0, 129, 3)]
    found = row(make_table(listen_queues=samples), "web/shop")
    assert (found.values["queue"], found.values["full_queues"]) == (3, 0)
    samples = [{"listeners": [QUEUE | {"recv_q": full}]} for full in (129, 129, 0)]
    found = row(make_table(listen_queues=samples), "web/shop")
    assert (found.values["queue"], found.values["full_queues"], found.fullest) == (129, 1, "shop on 0.0.0.0:80")
    samples = [{"listeners": [QUEUE | {"recv_q": 129}]}, {"listeners": []}, {"listeners": []}]
    assert row(make_table(listen_queues=samples), "web/shop").values["listeners"] == 0


def test_a_pod_on_the_hosts_network_has_its_own_descriptors_and_not_the_hosts_counts() -> None:
    agent = {"pid": 70, "process": "agent", "netns": "1", "pod": "kube-system/agent", "sockets": 5, "by_state": {}}
    sshd = {"pid": 30, "process": "sshd", "netns": "1", "sockets": 2, "by_state": {}}
    listener = {"netns": "1", "local": "0.0.0.0:9100", "inode": 9, "send_q": 64, "pod": "kube-system/agent"}
    found = make_table(
        socket_fds={"processes": [SHOP, agent, sshd], "total": 14},
        listen_queues={"listeners": [QUEUE, listener]},
    )
    guest = row(found, "kube-system/agent (host network)")
    host = row(found, "host")
    assert (guest.kind, guest.values["descriptors"], guest.values["listeners"]) == ("pod", 5, 1)
    assert guest.unknown["sockets"] == guest.unknown["drops"] == SHARED_NAMESPACE
    assert (host.values["descriptors"], host.values["listeners"]) == (2, 0)
    assert found.known, "what cannot be counted apart is no missing evidence"


def test_unreadable_namespaces_give_no_rows_and_a_reason() -> None:
    found = make_table(
        netns={"unknown": "the network namespace of 3 process(es) cannot be read (pid 812, permission denied)"}
    )
    assert found.rows == ()
    assert "3 process(es) cannot be read" in found.unread[0]
    assert pods_exit_status(PodsReport(run="r", started="", seconds=1, hosts=(found,))) == 3


def test_table_without_root_has_the_world_readable_counters() -> None:
    closed = "the open sockets of 90 processes (systemd[1], …) cannot be read: permission denied"
    found = make_table(
        netns=NETNS | {"nameless": ["2"]},
        socket_fds={"unseen": [closed]},
        listen_queues={"listeners": []},
        not_root="sudo: a password is required",
    )
    shop = row(found, "web/shop")
    assert (shop.values["tcp"], shop.values["retransmits"]) == (4, 3.3)
    assert (shop.unknown["descriptors"], shop.unknown["queue"]) == (closed, NAMESPACE_INACCESSIBLE)
    assert not found.known
    assert "password" in found.unread[0]


def test_namespaces_without_a_process_are_reported_as_unread() -> None:
    found = make_table(netns=NETNS | {"pinned": ["4026532414"]})
    assert found.unread == ("1 namespace(s) without processes were not read: net:[4026532414]",)


def test_a_host_that_cannot_be_read_says_why() -> None:
    failure = HostFailure(cause=FailureCause.UNREACHABLE, reason="no route to host", remedy="Is it up?")
    found = build_pods_table(HOST, failure)
    assert summarize_pods(found) == "could not be read: no route to host"
    assert pods_exit_status(PodsReport(run="r", started="", seconds=1, hosts=(found,))) == 3


def test_rows_are_sorted_by_severity() -> None:
    def line(label: str, **values: Any) -> PodsRow:
        return PodsRow(kind="namespace", label=label, netns="1", values=values, hurts=find_row_problems(values))

    calm = line("calm", sockets=5)
    busy = line("busy", sockets=9_000)
    leaky = line("leaky", close_wait=300)
    full = line("full", full_queues=1, overflows=4.0, drops=4.0)
    dropping = line("dropping", overflows=1.0, drops=1.0)
    tiny = line("tiny", queue=2, queue_limit=1)
    assert [row.label for row in sort_rows([calm, leaky, busy, tiny, dropping, full])] == [
        "full", "dropping", "leaky", "busy", "calm", "tiny",
    ]  # fmt: skip
    assert not tiny.hurts
    assert not busy.hurts


def report(*hosts: HostPods) -> PodsReport:
    started = "2030-05-13T09:00:00Z"
    return PodsReport(run="r1", started=started, seconds=3.1, asker="slack:T1:U1", target="all", hosts=hosts)


def test_json_output_matches_the_guide() -> None:
    document = json.loads(report(make_table(sockstat={"unknown": "timed out"})).document())
    assert document["schema"] == "netdiag.pods/1"
    [host] = document["hosts"]
    assert host["rows"][0]["values"]["sockets"] is None
    assert host["rows"][0]["unknown"]["sockets"] == "sockstat: timed out"
    guide = (ROOT / "docs" / "reference" / "pods.md").read_text()
    assert all(f"| `{column.name}` |" in guide for column in COLUMNS)
    example = json.loads(guide.split("```json\n")[1].split("```")[0])
    assert PodsReport.model_validate(example).hosts[0].rows[0].pod == "web/shop-6d4cf56db6-x7k2p"


def make_large_table(number: int, **fields: Any) -> HostPods:
    rows = [
        PodsRow(kind="namespace", label=f"web/pod-{n:03}", netns=str(n), values={c.name: n for c in COLUMNS}, **fields)
        for n in range(number)
    ]
    return HostPods(host="node-3", rows=tuple(rows))


def test_long_table_is_truncated_and_attached_in_full() -> None:
    short = slack.build_pods_thread(report(make_large_table(5)))
    long = slack.build_pods_thread(report(make_large_table(60)))
    assert short.files == ()
    [file] = long.files
    assert all(f"web/pod-{n:03} " in file.text for n in range(60))
    shown = json.dumps([list(message.blocks) for message in long.messages])
    assert "web/pod-019" in shown
    assert "web/pod-020" not in shown
    assert "40 more rows in the file" in shown


@pytest.mark.parametrize(
    "found",
    [
        load_recorded_table("node-3"),
        load_recorded_table("node-4"),
        make_table(),
        make_table(netns={"unknown": "no"}),
        make_large_table(200),
    ],
)
def test_every_message_of_a_table_is_one_that_slack_accepts(found: HostPods) -> None:
    made_of = report(found)
    for message in (slack.pods_message(made_of), *slack.build_pods_thread(made_of).messages):
        assert find_violations(message.body()) == []
        assert message.text.strip()


@pytest.mark.parametrize("text", HOSTILE_TEXTS, ids=range(len(HOSTILE_TEXTS)))
def test_nothing_that_a_host_prints_becomes_markup(text: str) -> None:
    values = {column.name: None for column in COLUMNS}
    hurt = find_row_problems({"close_wait": 900})
    line = PodsRow(
        kind="namespace", label=text, netns="1", pod=text, fullest=text, hurts=hurt,
        values=values, unknown=dict.fromkeys(values, text),
    )  # fmt: skip
    host = HostPods(host=text or "h", rows=(line,), unread=(text,))
    made_of = report(host, host).model_copy(update={"target": text, "run": text, "asker": text})
    for message in (slack.pods_message(made_of), *slack.build_pods_thread(made_of).messages):
        assert find_violations(message.body()) == []
        assert find_unescaped_markup(message.text, message.blocks) == []


def test_the_text_table_is_aligned() -> None:
    lines = format_text_table(load_recorded_table("node-3").rows)
    assert len({len(line) for line in lines}) == 1
    assert lines[0].split() == list(HEADINGS)


def test_pods_command_prints_json_and_a_table(tmp_path: Path) -> None:
    place = write_recorded_inventory(tmp_path / "inventory")
    words = [sys.executable, "-m", "bot", "pods", "recorded-node-3", "--window", "0.2", "--inventory", str(place)]
    words += ["--state", str(tmp_path / "state")]
    done = subprocess.run([*words, "--format", "json"], capture_output=True, text=True, timeout=60, check=False)
    assert done.returncode == 0, done.stderr
    assert PodsReport.model_validate_json(done.stdout).hosts[0].rows[0].values["queue"] == 129
    done = subprocess.run(words, capture_output=True, text=True, timeout=60, check=False)
    assert "129/128" in done.stdout


def test_counts_that_a_healthy_busy_server_can_have_are_not_warnings() -> None:
    found = find_row_problems({"close_wait": 300, "detached": 300, "retransmits": 2.0, "retransmit_share": 0.1})
    assert [problem.severity for problem in found] == ["info"] * 3
