"""A report contains the findings, unknowns and root causes that the evidence supports. No evidence is never OK."""

import json
from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.core.diagnosis.diagnosis import diagnose_snapshot, measure_evidence
from bot.core.errors import RequestError
from bot.core.report.report import Finding, HostReport, Severity, Status
from bot.core.visit.probe import Unknown
from bot.core.visit.snapshot import Snapshot
from tests import phrases
from tests.fakes.playbooks import (
    HEAD,
    Queue,
    Sysctls,
    TcpExt,
    Units,
    make_counters,
    make_playbook,
    make_queue_samples,
    make_snapshot,
)

OVERFLOW = """
- id: overflow
  each: queues.rows
  as: q
  let: {limit: 'int(sysctl(q.netns, "net.core.somaxconn"))'}
  where: params.port == null || q.port == params.port
  when: q.recv_q > q.send_q && delta(q.netns, "ListenOverflows") > 0
  confirm: 2 of 3
  severity: critical
  scope: {netns: q.netns, port: q.port, pid: q.pid}
  evidence: {recv_q: q.recv_q, send_q: q.send_q, rate: 'rate(q.netns, "ListenOverflows")', limit: limit}
  say: "{q.process}: {q.recv_q}/{q.send_q}, +{rate(q.netns, \\"ListenOverflows\\")}/s"
  because: "slow"
  explains: [drops]
  offer:
    - action: sysctl.set
      when: q.send_q == limit
      with: {netns: "{q.netns}", key: net.core.somaxconn, value: "{string(limit * 2)}"}
      say: "raise {limit}"
      then: {action: service.restart, with: {unit: "{q.process}"}, say: "still {q.send_q}"}
"""
DROPS = """
- id: drops
  each: tcp_ext.namespaces
  as: [id, counters]
  when: delta(id, "ListenDrops") > 0
  severity: {critical: 'delta(id, "ListenDrops") > 1000', warning: 'delta(id, "ListenDrops") > 10', else: info}
  scope: {netns: id}
  say: "{id}: {delta(id, \\"ListenDrops\\")} drops"
"""
PORT = "params: {port: {type: integer, optional: true}}\n" + HEAD
FULL = Queue(netns="1", port=80, recv_q=129, send_q=128)
IDLE = Queue(netns="1", port=80, recv_q=0, send_q=128)
RISING = TcpExt(namespaces={"1": make_counters(ListenOverflows=42, ListenDrops=42)})
QUIET = TcpExt(namespaces={"1": make_counters(ListenOverflows=0, ListenDrops=0)})
SYSCTLS = Sysctls(namespaces={"1": {"net.core.somaxconn": "128"}})
BOOK = make_playbook(OVERFLOW + DROPS, head=PORT)


def report(visit: Snapshot, **params: str) -> HostReport:
    return diagnose_snapshot([BOOK], visit, params)


def ids(found: HostReport) -> list[str]:
    return [finding.id for finding in found.findings]


def make_overflow_snapshot(**outcomes: object) -> Snapshot:
    given = {"queues": make_queue_samples([FULL], [FULL], [FULL]), "tcp_ext": RISING, "sysctl_net": SYSCTLS, **outcomes}
    return make_snapshot(**given)  # type: ignore[arg-type]


def get_finding(found: HostReport, name: str = "overflow") -> Finding:
    return next(finding for finding in found.findings if finding.id == name)


def test_finding_has_its_summary_scope_and_evidence() -> None:
    found = report(make_overflow_snapshot())
    assert found.status is Status.CRITICAL
    finding = get_finding(found)
    assert finding.summary == "web: 129/128, +10.5/s"
    assert finding.cause == "slow"
    assert finding.scope == {"netns": "1", "port": 80, "pid": 1}
    assert finding.evidence == {"recv_q": 129, "send_q": 128, "rate": 10.5, "limit": 128}
    assert (finding.playbook, finding.title) == ("test", "A test")


def test_an_offer_has_typed_parameters_and_its_next_step() -> None:
    (offer,) = get_finding(report(make_overflow_snapshot())).offers
    assert (offer.action, offer.say) == ("sysctl.set", "raise 128")
    assert offer.params == {"netns": "1", "key": "net.core.somaxconn", "value": "256"}
    assert offer.then is not None
    assert (offer.then.action, offer.then.params, offer.then.say) == ("service.restart", {"unit": "web"}, "still 128")


def test_an_offer_that_cannot_help_is_not_made() -> None:
    assert (
        get_finding(
            report(make_overflow_snapshot(sysctl_net=Sysctls(namespaces={"1": {"net.core.somaxconn": "4096"}})))
        ).offers
        == ()
    )


def test_offer_with_missing_evidence_is_withheld_and_reported_as_undecided() -> None:
    found = report(make_overflow_snapshot(sysctl_net=Unknown("needs root")))
    assert get_finding(found).offers == ()
    assert get_finding(found).evidence["limit"] == "unknown: sysctl_net: needs root"
    assert [(u.id, u.reason) for u in found.undecided] == [
        ("overflow", "cannot tell whether sysctl.set would help: sysctl_net: needs root")
    ]


def test_complete_evidence_without_findings_is_ok() -> None:
    found = report(make_overflow_snapshot(queues=make_queue_samples([IDLE], [IDLE], [IDLE]), tcp_ext=QUIET))
    assert (found.status, found.findings, found.undecided) == (Status.OK, (), ())
    assert found.healthy == ("overflow", "drops")
    assert {probe.state for probe in found.coverage} == {"ok"}


@pytest.mark.parametrize("probe", ["units", "queues", "tcp_ext", "sysctl_net"])
def test_unknown_probe_makes_the_host_status_unknown(probe: str) -> None:
    found = report(
        make_overflow_snapshot(
            **{"queues": make_queue_samples([IDLE], [IDLE], [IDLE]), "tcp_ext": QUIET, probe: Unknown("tool missing")}
        )
    )
    assert found.status is Status.UNKNOWN
    assert [(c.probe, c.state, c.reason) for c in found.coverage if c.state != "ok"] == [
        (probe, "unknown", "tool missing")
    ]


HIDDEN = "tcp_ext: the network namespace of 1 process cannot be read"
TOTAL = """
- id: total
  when: tcp_ext.namespaces.map(id, delta(id, "ListenDrops")).sum() < 1
  severity: warning
  say: "nobody is dropped"
"""


def test_partial_facts_yield_findings_and_undecided_checks() -> None:
    found = report(
        make_overflow_snapshot(tcp_ext=RISING.model_copy(update={"unseen": [HIDDEN.removeprefix("tcp_ext: ")]}))
    )
    assert (found.status, ids(found)) == (Status.CRITICAL, ["overflow", "drops"])
    assert {(part.id, part.reason) for part in found.undecided} == {("overflow", HIDDEN), ("drops", HIDDEN)}


def test_partial_facts_without_findings_are_not_healthy() -> None:
    partly = QUIET.model_copy(update={"unseen": ["a process"]})
    found = report(make_overflow_snapshot(queues=make_queue_samples([IDLE], [IDLE], [IDLE]), tcp_ext=partly))
    assert (found.status, found.healthy) == (Status.UNKNOWN, ())


@pytest.mark.parametrize(("stated", "found"), [("", []), ("  whole: true\n", []), ("  whole: false\n", ["total"])])
def test_aggregate_check_needs_complete_facts_unless_the_playbook_opts_out(stated: str, found: list[str]) -> None:
    partly = QUIET.model_copy(update={"unseen": ["a process"]})
    assert ids(diagnose_snapshot([make_playbook(TOTAL + stated)], make_overflow_snapshot(tcp_ext=partly), {})) == found
    assert ids(diagnose_snapshot([make_playbook(TOTAL + stated)], make_overflow_snapshot(tcp_ext=QUIET), {})) == [
        "total"
    ]


def test_a_counter_that_the_kernel_lacks_makes_a_check_not_applicable() -> None:
    old = TcpExt(namespaces={"1": make_counters(ListenOverflows=0)})
    found = report(make_overflow_snapshot(queues=make_queue_samples([IDLE], [IDLE], [IDLE]), tcp_ext=old))
    assert (found.status, found.healthy, found.not_applicable) == (Status.OK, ("overflow",), ("drops",))


def test_a_probe_that_was_not_asked_is_unknown() -> None:
    visit = make_overflow_snapshot()
    partial = Snapshot(visit.host, visit.taken, 1.0, "test", {"tcp_ext": visit.outcomes["tcp_ext"]})
    found = report(partial)
    assert found.status is not Status.OK
    assert "queues was not run" in {undecided.reason for undecided in found.undecided}


def test_a_missing_probe_makes_its_findings_undecided_and_leaves_the_others() -> None:
    found = report(make_overflow_snapshot(queues=Unknown("ss: not found")))
    assert ids(found) == ["drops"]
    assert [(u.id, u.playbook, u.reason) for u in found.undecided] == [("overflow", "test", "queues: ss: not found")]
    assert found.status is Status.WARNING


CONFIRM = {
    "all three": ([FULL, FULL, FULL], ["overflow"], []),
    "two of three": ([FULL, IDLE, FULL], ["overflow"], []),
    "the first two": ([FULL, FULL, IDLE], ["overflow"], []),
    "one of three": ([IDLE, FULL, IDLE], [], []),
    "none of three": ([IDLE, IDLE, IDLE], [], []),
    "two samples, one full": ([FULL, IDLE], [], ["2 of 3 samples were taken"]),
    "one sample": ([FULL], [], ["1 of 3 samples were taken"]),
    "one quiet sample": ([IDLE], [], ["1 of 3 samples were taken"]),
    "no sample": ([], [], ["queues: no sample was taken"]),
}


@pytest.mark.parametrize(("rows", "found", "unknown"), CONFIRM.values(), ids=CONFIRM)
def test_momentary_condition_must_hold_in_multiple_samples(
    rows: list[Queue], found: list[str], unknown: list[str]
) -> None:
    host_report = report(make_overflow_snapshot(queues=make_queue_samples(*([row] for row in rows))))
    assert [name for name in ids(host_report) if name == "overflow"] == found
    assert [undecided.reason for undecided in host_report.undecided] == unknown


def test_samples_with_different_scopes_do_not_confirm_each_other() -> None:
    other = FULL.model_copy(update={"port": 81})
    assert "overflow" not in ids(report(make_overflow_snapshot(queues=make_queue_samples([FULL], [other], [IDLE]))))


def test_one_full_socket_of_a_shared_port_is_enough() -> None:
    idle = IDLE.model_copy(update={"pid": 2})
    found = report(make_overflow_snapshot(queues=make_queue_samples([idle, FULL], [FULL, idle], [idle])))
    assert ids(found).count("overflow") == 1
    assert get_finding(found).evidence["recv_q"] == 129


def test_the_evidence_is_of_the_newest_sample_that_agreed() -> None:
    newest = FULL.model_copy(update={"recv_q": 130})
    assert (
        get_finding(report(make_overflow_snapshot(queues=make_queue_samples([FULL], [newest], [IDLE])))).evidence[
            "recv_q"
        ]
        == 130
    )


def test_an_unknown_row_that_could_tip_the_count_is_undecided() -> None:
    lost = FULL.model_copy(update={"netns": "9"})
    found = report(make_overflow_snapshot(queues=make_queue_samples([lost], [lost], [IDLE])))
    assert [u.reason for u in found.undecided] == [f"{phrases.NO_COUNTERS} 9"]
    found = report(make_overflow_snapshot(queues=make_queue_samples([lost], [IDLE], [IDLE])))
    assert not found.undecided


def test_overflow_counter_that_is_not_rising_yields_no_finding() -> None:
    found = report(make_overflow_snapshot(tcp_ext=QUIET))
    assert (found.findings, found.status) == ((), Status.OK)


def test_a_counter_that_was_reset_is_unknown() -> None:
    reset = TcpExt(namespaces={"1": make_counters()})
    reset.namespaces["1"].value["ListenOverflows"] = 3
    reset.namespaces["1"].value["ListenDrops"] = 3
    found = report(make_overflow_snapshot(tcp_ext=reset))
    assert {u.id for u in found.undecided} == {"overflow", "drops"}
    assert "the counters were reset" in found.undecided[0].reason


def test_symptom_is_linked_to_its_root_cause_and_sorted_after_it() -> None:
    elsewhere = TcpExt(
        namespaces={
            "2": make_counters(ListenOverflows=5000, ListenDrops=5000),
            "1": make_counters(ListenOverflows=42, ListenDrops=42),
        }
    )
    found = report(make_overflow_snapshot(tcp_ext=elsewhere))
    assert [(f.id, f.scope["netns"], f.severity) for f in found.findings] == [
        ("overflow", "1", Severity.CRITICAL),
        ("drops", "2", Severity.CRITICAL),
        ("drops", "1", Severity.WARNING),
    ]
    assert [f.explained_by for f in found.findings] == [None, None, get_finding(found).fingerprint]


def test_a_chain_of_causes_ends_at_the_root() -> None:
    chain = "\n".join(
        f"- {{id: {name}, when: 'true', severity: warning, say: x, explains: [{', '.join(next_)}]}}"
        for name, next_ in (("c", []), ("b", ["c"]), ("a", ["b"]))
    )
    found = diagnose_snapshot([make_playbook(chain)], make_snapshot(), {})
    root = found.findings[0]
    assert (root.id, root.explained_by) == ("a", None)
    assert {finding.explained_by for finding in found.findings[1:]} == {root.fingerprint}


def test_severity_follows_its_table() -> None:
    for drops, severity in ((5000, "critical"), (42, "warning"), (3, "info")):
        counters = TcpExt(namespaces={"1": make_counters(ListenOverflows=0, ListenDrops=drops)})
        assert get_finding(report(make_overflow_snapshot(tcp_ext=counters)), "drops").severity == severity


def test_info_never_changes_a_status() -> None:
    counters = TcpExt(namespaces={"1": make_counters(ListenOverflows=0, ListenDrops=1)})
    assert report(make_overflow_snapshot(tcp_ext=counters)).status is Status.OK


def test_parameter_filters_items_without_leaving_checks_undecided() -> None:
    assert "overflow" in ids(report(make_overflow_snapshot(), port="80"))
    other = report(make_overflow_snapshot(), port="81")
    assert "overflow" not in ids(other)
    assert not other.undecided


@pytest.mark.parametrize("ports", [[], {}])
def test_check_over_empty_expectations_is_healthy(ports: object) -> None:
    checks = """
- {id: listed, each: expect.ports, as: port, when: port > 0, severity: warning, say: x}
- {id: mapped, each: expect.ports, as: [name, port], when: port > 0, severity: warning, say: x}
"""
    found = diagnose_snapshot([make_playbook(checks)], replace(make_overflow_snapshot(), expect={"ports": ports}), {})
    assert found.healthy == ("listed", "mapped")


def test_null_list_leaves_the_check_undecided() -> None:
    checks = "- {id: listed, each: expect.ports, as: port, when: port > 0, severity: warning, say: x}"
    found = diagnose_snapshot([make_playbook(checks)], replace(make_overflow_snapshot(), expect={"ports": None}), {})
    assert [(finding.id, finding.reason) for finding in found.undecided] == [("listed", "expect.ports was not read")]


def test_invalid_parameter_raises_a_request_error() -> None:
    with pytest.raises(RequestError, match="port"):
        report(make_overflow_snapshot(), port="http")


def test_fingerprint_ignores_the_pid_but_depends_on_scope_and_host() -> None:
    first = get_finding(report(make_overflow_snapshot())).fingerprint
    reborn = FULL.model_copy(update={"pid": 999})
    assert (
        get_finding(report(make_overflow_snapshot(queues=make_queue_samples([reborn], [reborn], [reborn])))).fingerprint
        == first
    )
    other = FULL.model_copy(update={"port": 81})
    assert (
        get_finding(report(make_overflow_snapshot(queues=make_queue_samples([other], [other], [other])))).fingerprint
        != first
    )
    visit = make_overflow_snapshot()
    moved = Snapshot("node-2", visit.taken, visit.seconds, visit.host_key, visit.outcomes)
    assert get_finding(report(moved)).fingerprint != first


def test_evidence_is_measured_again_for_the_same_scope_after_a_fix() -> None:
    first = get_finding(report(make_overflow_snapshot())).fingerprint
    cured = IDLE.model_copy(update={"send_q": 4096, "pid": 7})
    raised = Sysctls(namespaces={"1": {"net.core.somaxconn": "4096"}})
    visit = make_overflow_snapshot(
        queues=make_queue_samples([FULL], [cured], [cured]), tcp_ext=QUIET, sysctl_net=raised
    )
    assert measure_evidence(BOOK, "overflow", first, visit, {}) == {
        "recv_q": 0,
        "send_q": 4096,
        "rate": 0.0,
        "limit": 4096,
    }


def test_measured_evidence_is_none_if_the_item_is_gone_or_unknown() -> None:
    first = get_finding(report(make_overflow_snapshot())).fingerprint
    assert (
        measure_evidence(BOOK, "overflow", first, make_overflow_snapshot(queues=make_queue_samples([], [], [])), {})
        is None
    )
    assert measure_evidence(BOOK, "overflow", first, make_overflow_snapshot(queues=Unknown("x")), {}) is None
    assert measure_evidence(BOOK, "other", first, make_overflow_snapshot(), {}) is None


def test_host_text_is_sanitized_in_findings() -> None:
    hostile = FULL.model_copy(update={"process": "\x1b[31mweb\u202e<!channel>\n"})
    finding = get_finding(report(make_overflow_snapshot(queues=make_queue_samples([hostile], [hostile], [hostile]))))
    output = json.dumps(
        [finding.summary, finding.cause, dict(finding.scope), dict(finding.evidence)], ensure_ascii=False
    )
    assert "\x1b" not in output
    assert "\u202e" not in output


def test_oversized_evidence_is_replaced_with_unknown() -> None:
    book = make_playbook("""
- id: crowded
  when: queues.rows.size() > 5
  severity: warning
  evidence: {rows: queues.rows, number: queues.rows.size()}
  say: crowded
""")
    visit = make_snapshot(queues=make_queue_samples([Queue(netns="1", port=1, recv_q=0, send_q=1)] * 4_000))
    evidence = diagnose_snapshot([book], visit, {}).findings[0].evidence
    assert evidence == {"rows": "unknown: the value is too large (more than 20000 items)", "number": 4_000}


def test_many_reasons_are_counted_not_listed() -> None:
    rows = [Queue(netns=str(n), port=n, recv_q=9, send_q=1) for n in range(20)]
    found = report(make_overflow_snapshot(queues=make_queue_samples(rows, rows, rows), tcp_ext=QUIET))
    assert [u.reason for u in found.undecided][-1] == "16 more reasons"
    assert len(found.undecided) == 4


STATES = st.sampled_from(["ok", "unknown", "absent"])


@given(st.fixed_dictionaries(dict.fromkeys(("units", "queues", "tcp_ext", "sysctl_net"), STATES)), st.booleans())
def test_a_host_is_never_ok_without_all_of_its_evidence(states: dict[str, str], sick: bool) -> None:
    visit = make_overflow_snapshot(
        **({} if sick else {"queues": make_queue_samples([IDLE], [IDLE], [IDLE]), "tcp_ext": QUIET})
    )
    outcomes = {
        name: Unknown("no evidence") if states[name] == "unknown" else outcome
        for name, outcome in visit.outcomes.items()
        if states[name] != "absent"
    }
    found = report(Snapshot(visit.host, visit.taken, visit.seconds, visit.host_key, outcomes))
    complete = set(states.values()) == {"ok"}
    assert (found.status is Status.OK) == (complete and not sick)
    assert {c.probe for c in found.coverage if c.state == "ok"} == {name for name in states if states[name] == "ok"}
    assert not set(found.healthy) & {undecided.id for undecided in found.undecided}


ROWS = st.lists(st.builds(Queue, netns=st.sampled_from("123"), port=st.integers(1, 3), recv_q=st.integers(0, 3),
                          send_q=st.integers(0, 3), pid=st.integers(0, 2)), max_size=4)  # fmt: skip


@given(st.lists(ROWS, max_size=3), st.dictionaries(st.sampled_from("123"), st.integers(0, 3), max_size=3))
def test_findings_on_random_samples_are_unique_and_match_a_reference_count(
    samples: list[list[Queue]], drops: dict[str, int]
) -> None:
    counters = TcpExt(namespaces={netns: make_counters(ListenOverflows=n, ListenDrops=n) for netns, n in drops.items()})
    found = report(make_overflow_snapshot(queues=make_queue_samples(*samples), tcp_ext=counters))
    prints = [finding.fingerprint for finding in found.findings]
    assert len(prints) == len(set(prints))
    full = {
        (row.netns, row.port)
        for row in (row for sample in samples for row in sample)
        if sum(
            any(q.netns == row.netns and q.port == row.port and q.recv_q > q.send_q for q in sample)
            for sample in samples
        )
        >= 2
        and drops.get(row.netns, 0) > 0
    }
    assert {(f.scope["netns"], f.scope["port"]) for f in found.findings if f.id == "overflow"} == full


def test_playbook_includes_the_probes_that_its_offered_action_needs() -> None:
    assert isinstance(make_overflow_snapshot().facts("units"), Units)
    assert "units" in BOOK.probes
