"""Whatever names a user and a container choose, a visit is safe and finds what it finds with plain names.

`SAFETY_SEED` chooses other names, and `SAFETY_ROUNDS` is the number of hosts with awkward names for each shell.
"""

import os
from collections import Counter
from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from functools import cache
from typing import Any

import pytest

from bot.core.diagnosis.diagnosis import diagnose_snapshot
from bot.core.hosts.host import Host
from bot.core.report.counts import HostCounts
from bot.core.report.report import Finding, Offer
from bot.core.visit.probe import Unknown
from bot.engine.leads.finder import list_leads
from bot.engine.show.read import count_host
from bot.engine.show.topics import TOPICS
from bot.probes.flow_proxy import FlowProxyFacts
from tests.lab.playbooks import load_shipped
from tests.safety.machine import SHELLS
from tests.safety.names import FORGED_NUMBER
from tests.safety.tenants import DATABASE_ADDRESS, LINE_BREAK_SERVER
from tests.safety.visit import (
    CONTAINER_PATH,
    CONTAINER_TOPICS,
    HOST_PATH,
    NAMESPACE_TOPICS,
    PROXY_FLOWS,
    RUN,
    VisitedHost,
    unavailable_reason,
    visit_host,
)

SEED = int(os.environ.get("SAFETY_SEED", "1"))
ROUNDS = int(os.environ.get("SAFETY_ROUNDS", "1"))
HOSTS = [
    (shell, SEED + len(SHELLS) * round_number + index)
    for index, shell in enumerate(SHELLS)
    for round_number in range(ROUNDS)
]

EXPECTED_FINDINGS = {
    *("accept-queue-overflow", "backlog-capped", "clients-not-accepted", "unix-queue-full", "close-wait-leak"),
    *("udp-receive-drops", "limit-logged", "vhost-net-missing"),
}
LINE_BREAK_FINDING = ("unix-queue-full", LINE_BREAK_SERVER, "")
"""Listing a unix socket with a line break in its name safely takes Python, which the BusyBox host does not have."""
MACHINE_WIDE_PROBES = ("kernel_log", "kernel_tables", "clock", "nics")
"""Probes whose facts belong to this machine, and not to the host's namespaces."""
PARAMETERS = {"wait": "60"}
"""With the default, `accept-queue-slow` would depend on how long the host took to start."""

pytestmark = [
    pytest.mark.needs("namespaces"),
    pytest.mark.skipif(bool(skip_reason := unavailable_reason()), reason=skip_reason),
]
visit_once = cache(visit_host)


@pytest.fixture(params=HOSTS, ids=[f"{shell}-seed-{seed}" for shell, seed in HOSTS])
def hosts(request: pytest.FixtureRequest) -> tuple[VisitedHost, VisitedHost]:
    """The host with plain names, and the one with awkward names."""
    shell, seed = request.param
    print(f"to repeat: SAFETY_SEED={SEED} SAFETY_ROUNDS={ROUNDS} pytest {__file__} -k {shell}-seed-{seed}")
    with ThreadPoolExecutor() as pool:
        plain_host = pool.submit(visit_once, shell, None)
        awkward_host = pool.submit(visit_once, shell, seed)
    return plain_host.result(), awkward_host.result()


@pytest.fixture
def host(hosts: tuple[VisitedHost, VisitedHost]) -> VisitedHost:
    return hosts[1]


def list_opened(host: VisitedHost) -> set[str]:
    return {label for visit in host.visits.values() for label in visit.opened}


def describe_finding(finding: Finding, roles: Mapping[int, str]) -> tuple[str, ...]:
    """Its id, whom it blames and what it proposes, without the names and numbers that differ between two hosts."""
    blamed_role = roles.get(finding.scope.get("pid", 0), str(finding.scope.get("pid", "")))
    fixes = [fix for offer in finding.offers for fix in describe_fixes(offer, roles)]
    return finding.id, blamed_role, finding.evidence.get("unit", ""), *fixes


def describe_fixes(offer: Offer | None, roles: Mapping[int, str]) -> Iterator[str]:
    while offer:
        params = {name: value for name, value in offer.params.items() if name not in ("netns", "start_time")}
        if "pid" in params:
            params["pid"] = roles.get(params["pid"], params["pid"])
        yield f"{offer.action} {params}"
        offer = offer.then


def count_findings(host: VisitedHost) -> Counter[tuple[str, ...]]:
    playbooks = [playbook for playbook in load_shipped().values() if playbook.name != "path"]
    snapshot = host.visits[RUN].snapshot
    outcomes = {**snapshot.outcomes, **dict.fromkeys(MACHINE_WIDE_PROBES, Unknown("it depends on the other tests"))}
    report = diagnose_snapshot(playbooks, replace(snapshot, outcomes=outcomes), PARAMETERS)
    return Counter(describe_finding(finding, host.roles) for finding in report.findings)


def list_unknown(host: VisitedHost) -> dict[tuple[str, str], str]:
    return {
        (name, probe): outcome.reason
        for name, visit in host.visits.items()
        for probe, outcome in visit.snapshot.outcomes.items()
        if isinstance(outcome, Unknown)
    }


def list_values(host: VisitedHost, visit: str, probe: str) -> Iterator[tuple[str, Any]]:
    """Every single value in the facts of a probe, with the name of its field."""

    def walk(field: str, value: Any) -> Iterator[tuple[str, Any]]:
        if isinstance(value, dict):
            for name, item in value.items():
                yield from walk(name, item)
        elif isinstance(value, list):
            for item in value:
                yield from walk(field, item)
        else:
            yield field, value

    facts = host.visits[visit].snapshot.facts(probe)
    if not isinstance(facts, Unknown):
        yield from walk(probe, facts.model_dump(mode="json"))


def count_backlogs(host: VisitedHost) -> Counter[tuple[str, int]]:
    """The backlogs that the servers' configurations gave."""
    probes = ("listen_queues", "unix_queues")
    return Counter(
        (probe, value)
        for probe in probes
        for name, value in list_values(host, RUN, probe)
        if name == "backlog" and value
    )


def list_virtual_routers(host: VisitedHost) -> list[int]:
    return sorted(value for name, value in list_values(host, RUN, "keepalived") if name == "vrid")


def test_every_reader_runs(hosts: tuple[VisitedHost, VisitedHost]) -> None:
    """Without this, the other tests would pass for a visit that reads nothing."""
    for host in hosts:
        assert host.witnesses - list_opened(host) == set()
        assert DATABASE_ADDRESS in host.visits[CONTAINER_PATH].output.readings["flow_route"][1].text
        assert "name private " in host.visits[HOST_PATH].output.readings["flow_seen"][1].text
    plain_host = hosts[0]
    findings = count_findings(plain_host)
    assert {finding[0] for finding in findings} >= EXPECTED_FINDINGS
    assert any("service.restart {'unit': 'nginx'}" in finding for finding in findings)
    assert count_backlogs(plain_host)["listen_queues", 4096] == 3
    assert list_virtual_routers(plain_host) == [51, 52]


def test_no_planted_program_runs_and_no_planted_file_is_opened(host: VisitedHost) -> None:
    assert list_opened(host) - host.witnesses == set()


def test_nothing_is_written(host: VisitedHost) -> None:
    assert [path for visit in host.visits.values() for path in visit.written] == []


def test_the_visit_ends_on_time(host: VisitedHost) -> None:
    for visit in host.visits.values():
        assert visit.output.ended
        sections = [
            (probe, reading) for probe, samples in visit.output.readings.items() for reading in samples.values()
        ]
        assert [probe for probe, reading in sections if reading.timed_out] == []


def test_no_fact_comes_from_an_imitated_row(host: VisitedHost) -> None:
    forged_fields = [
        (probe, field)
        for name, visit in host.visits.items()
        for probe in visit.snapshot.outcomes
        for field, value in list_values(host, name, probe)
        if value in (FORGED_NUMBER, str(FORGED_NUMBER)) or (field == "pod" and value)  # the host has no pods
    ]
    assert forged_fields == []


def test_the_findings_equal_those_for_plain_names(
    hosts: tuple[VisitedHost, VisitedHost], request: pytest.FixtureRequest
) -> None:
    plain_host, awkward_host = hosts
    shell, _ = request.node.callspec.params["hosts"]
    needs_python = Counter([LINE_BREAK_FINDING] if shell == "busybox" else [])
    assert list_unknown(awkward_host) == list_unknown(plain_host)
    assert count_findings(awkward_host) + needs_python == count_findings(plain_host)
    assert count_backlogs(awkward_host) == count_backlogs(plain_host)
    assert list_virtual_routers(awkward_host) == list_virtual_routers(plain_host)


def test_a_proxy_of_a_user_yields_only_its_own_backends(hosts: tuple[VisitedHost, VisitedHost]) -> None:
    for host in hosts:
        nginx, haproxy = (host.visits[name].snapshot.facts("flow_proxy") for name in PROXY_FLOWS)
        assert isinstance(nginx, FlowProxyFacts), nginx
        assert isinstance(haproxy, FlowProxyFacts), haproxy
        assert [(failure.event, failure.endpoint) for failure in nginx.failures] == [("timeout", "127.0.0.1:9")]
        assert [(failure.event, failure.server) for failure in haproxy.failures] == [("timeout", "one")]
        assert [(server.pool, server.endpoint) for server in haproxy.servers] == [("app", "127.0.0.1:9")]


def show(host: VisitedHost, visit: str, topic: str) -> HostCounts:
    return count_host(topic, Host(name="web", address="127.0.0.1"), host.visits[visit].snapshot)


def test_topics_have_as_many_rows_as_for_plain_names(hosts: tuple[VisitedHost, VisitedHost]) -> None:
    for visit, topic in ((CONTAINER_TOPICS, "interfaces"), (CONTAINER_TOPICS, "routes"), (RUN, "services")):
        plain, awkward = (show(host, visit, topic) for host in hosts)
        assert Counter(row["kind"] for row in awkward.rows) == Counter(row["kind"] for row in plain.rows) != Counter()
        assert (awkward.notes, awkward.unread) == (plain.notes, plain.unread)


def test_firewall_tables_with_unusual_names_are_reported_as_unread(host: VisitedHost) -> None:
    firewall = show(host, CONTAINER_TOPICS, "firewall")
    assert any("inet filter" in str(row["section"]) for row in firewall.rows)
    assert (firewall.unread, firewall.notes) == (("a table has an unusual name",), ())


def test_topics_and_leads_have_only_printable_text(host: VisitedHost) -> None:
    results = [show(host, RUN, topic) for topic in TOPICS]
    results += [show(host, CONTAINER_TOPICS, topic.name) for topic in NAMESPACE_TOPICS]
    texts = [str(value) for result in results for row in result.rows for value in row.values()]
    texts += [text for result in results for text in (*result.notes, *result.unread)]
    texts += [text for lead in list_leads(host.visits[RUN].snapshot) for text in (lead.summary, lead.command)]
    assert [text for text in texts if not text.isprintable()] == []


def test_leads_have_the_logged_error_and_the_modified_file(host: VisitedHost) -> None:
    summaries = [lead.summary for lead in list_leads(host.visits[RUN].snapshot)]
    assert any('has "ETIMEDOUT' in summary for summary in summaries)
    assert any(summary.startswith("/etc/caddy/Caddyfile was modified") for summary in summaries)
