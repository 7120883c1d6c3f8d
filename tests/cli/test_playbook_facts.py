"""`netdiag playbooks facts` shows what expressions can use, to people and to programs."""

import json

from bot.cli.diagnosis.playbook_facts import _complete_probe
from tests.cli.conftest import Netdiag


def test_all_probes_functions_and_names_are_listed(netdiag: Netdiag) -> None:
    output = netdiag("playbooks", "facts").stdout
    for part in (
        "listen_queues",
        'rate(netns, "Counter")',
        "net.core.somaxconn",
        "ListenDrops",
    ):
        assert part in output


def test_a_piped_fact_is_one_line_with_its_example(netdiag: Netdiag) -> None:
    lines = netdiag("playbooks", "facts", "listen_queues").stdout.splitlines()
    (line,) = [line for line in lines if line.startswith("listen_queues.listeners[].recv_q ")]
    assert line.split()[1:4] == ["integer", "129", "Connections"]
    assert "so that findings can use `confirm`" in " ".join(lines)


def test_facts_are_available_as_json(netdiag: Netdiag) -> None:
    (probe,) = json.loads(netdiag("playbooks", "facts", "clock", "--format", "json").stdout)["probes"]
    (offset,) = [fact for fact in probe["facts"] if fact["path"] == "clock.offset"]
    assert (offset["kind"], offset["unit"], type(offset["example"])) == ("number or null", "seconds", float)


def test_unknown_search_term_is_rejected_with_a_suggestion(netdiag: Netdiag) -> None:
    assert 'did you mean "somaxconn"' in str(netdiag("playbooks", "facts", "somaxcon_").exception)


def test_a_shell_completes_probes() -> None:
    assert [name for name, _question in _complete_probe("li")] == ["links", "listen_queues"]


def test_both_schemas_are_printed(netdiag: Netdiag) -> None:
    titles = [json.loads(netdiag("playbooks", "schema", *options).stdout)["title"] for options in ((), ("--cases",))]
    assert titles == ["netdiag playbook", "netdiag test case"]
