"""The grader gives each answer in `grading_cases.yaml` its grade."""

from pathlib import Path
from typing import Any

import pytest
import yaml

from bot.adapters.files.playbooks.layout import list_pack_files
from tests.accuracy.engineer import Document
from tests.accuracy.faults import Fault
from tests.accuracy.grading import RULES, grade_answer, has_item_in_leads
from tests.accuracy.site import Namespace
from tests.accuracy.trial import Answer, Fix, Trial

CASES = yaml.load(Path(__file__).with_name("grading_cases.yaml").read_text(), yaml.CSafeLoader)
PLAYBOOKS = Path(__file__).parents[2] / "playbooks"


def make_fault(spec: dict[str, Any]) -> Fault:
    return Fault(**{**spec, "place": Namespace(*spec["place"].split("/")), "item": "item"})


def make_path(spec: str | list[list[str]]) -> Document:
    if isinstance(spec, str):
        return {"status": spec, "broken_at": None, "hops": []}
    hops = []
    for location, finding, text in spec:
        host, _, namespace = location.partition("/")
        hop = {"host": host, "namespace": namespace or "host", "state": "bad"}
        hops.append({**hop, "findings": [finding], "summary": text})
    location, finding, text = spec[0]
    summary = f"client-1 cannot reach shop:80: {location} {text}"
    return {
        "status": "broken",
        "summary": summary,
        "broken_at": hops[0]["host"],
        "cause": {"id": finding},
        "hops": hops,
    }


def make_report(spec: str | list[list[Any]]) -> Document:
    if isinstance(spec, str):
        return {"summary": {"status": spec, "causes": []}, "hosts": []}
    defaults = {"severity": "warning", "explained_by": None, "scope": {}, "evidence": {}}
    findings = [
        (host, {**defaults, "id": name, "summary": text, **dict(*overrides)}) for host, name, text, *overrides in spec
    ]
    status = "warning" if any(finding["severity"] == "warning" for _, finding in findings) else "ok"
    return {
        "summary": {"status": status, "causes": [{"id": finding["id"], "hosts": [host]} for host, finding in findings]},
        "hosts": [{"host": host, "findings": [finding]} for host, finding in findings],
    }


@pytest.mark.parametrize(
    ("fault", "answer"),
    [
        pytest.param(case["fault"], answer, id=f"{case['fault']['kind']}: {answer['why']}")
        for case in CASES
        for answer in case["answers"]
    ],
)
def test_an_answer_gets_its_grade(fault: dict[str, Any], answer: dict[str, Any]) -> None:
    document = make_path(answer["path"]) if "path" in answer else make_report(answer["run"])
    assert grade_answer(make_fault(fault), document) == answer["grade"]


def test_every_observation_in_the_rules_is_a_playbook_finding_id() -> None:
    text = "".join(file.read_text() for file in list_pack_files(PLAYBOOKS))
    assert [finding for finding in RULES["observations"] if f"- id: {finding}\n" not in text] == []


def test_a_saved_trial_is_read_back() -> None:
    fault = Fault(Namespace("node-1"), "daemon", "shop", "stop", terms={"port": "80"}, shared_with=("shop",))
    trial = Trial(fault, "", "client", [Answer("mode", "path", make_path("ok"))], [Fix("node-1", "start", True, "")])
    assert Trial.load(trial.dump()) == trial


@pytest.mark.parametrize(
    ("host", "gateway", "expected"),
    [("gw", "10.0.0.129", True), ("web", "10.0.0.129", False), ("gw", "10.0.0.1", False)],
)
def test_a_lead_counts_only_with_the_altered_item_on_its_host(host: str, gateway: str, expected: bool) -> None:
    fault = make_fault({"place": "gw", "kind": "route", "change": "gateway", "terms": {"wrong": "10.0.0.129"}})
    path = {"leads": [{"host": host, "summary": f"The route is default via {gateway}"}]}
    assert has_item_in_leads(fault, path) is expected
    assert has_item_in_leads(fault, {"hosts": [path]}) is expected
