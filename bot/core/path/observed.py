"""Turns a finding about failing connections into a question about their path, and adds the answer to the finding."""

from collections.abc import Iterable, Mapping

from bot.core.path.answer import PathHop, PathReport, PathStatus, find_steps, locate_cause, name_hop
from bot.core.path.internal import is_internal
from bot.core.path.question import ObservedFlow, PathQuestion, Protocol, is_address
from bot.core.path.ranking import get_traits, is_certain
from bot.core.playbook.playbook import Playbook
from bot.core.report.fingerprint import scopes_agree
from bot.core.report.report import EvidenceUnit, Finding, Severity
from bot.core.report.traits import Intent

FAILING = "connections-failing"
UNITS = {"broken_at": EvidenceUnit(label="Fails at"), "observations": EvidenceUnit(label="Checked")}


def ask_about_finding(host: str, finding: Finding, *, may_connect: bool) -> PathQuestion | None:
    """The question that follows the connections of a finding. None for other findings, and for explained ones."""
    known = {**finding.evidence, **finding.scope}
    known["source"] = known.get("source") or known.get("client")  # a closed port is one problem for all its clients
    if (
        finding.id != FAILING
        or finding.explained_by
        or not all(is_address(str(known.get(key))) for key in ("source", "to"))
    ):
        return None
    observed = ObservedFlow(
        known["kind"], known["direction"], known["source"], known["netns"], known["pid"], known["rejected_by"]
    )
    inside = known["namespace"] if observed.pid else ""
    return PathQuestion(
        host, known["to"], known["port"], inside, Protocol(known["protocol"]), int(may_connect), observed=observed
    )


def add_path(finding: Finding, question: PathQuestion, answer: PathReport) -> Finding | None:
    """The finding with the cause, or else with what was ruled out. None if a test showed that nothing is failing."""
    found = locate_cause(answer)
    suspected_dns = finding.scope["kind"] == "dns" and finding.severity is Severity.INFO
    if suspected_dns and answer.status is PathStatus.OK:
        return None
    if suspected_dns and question.attempts:
        finding = finding.model_copy(update={"severity": Severity.WARNING})
    if found is None:
        checked = answer.observations
        if not checked and answer.status is PathStatus.OK:
            checked = ("A new connection works.",)
        return finding.model_copy(
            update={
                "cause": " ".join((finding.cause, "The cause is not known.", *checked)),
                "evidence": {**finding.evidence, "observations": list(checked)},
                "units": {**finding.units, **UNITS},
                "by_hand": find_steps(answer) or finding.by_hand,
            }
        )
    hop, cause = found
    elsewhere = hop.host != question.host
    # An egress policy is meant to stop the occasional update check.
    calls_home = finding.severity is Severity.INFO and not is_internal(finding.scope["to"])
    intent = get_traits(cause).intent
    intended = intent is Intent.DOWNTIME or (intent is Intent.POLICY and (elsewhere or calls_home))
    misconfigured = is_certain(cause) and not intended
    steps = (step if elsewhere else step.model_copy(update={"on": ""}) for step in find_steps(answer))
    return finding.model_copy(
        update={
            "severity": Severity.CRITICAL if misconfigured else finding.severity,
            "summary": f"{finding.summary}: {name_hop(hop)} {cause.summary}",
            "cause": cause.cause,
            "short": f"{hop.host}: {cause.short}" if elsewhere else cause.short,
            "evidence": {**cause.evidence, **finding.evidence, "broken_at": name_hop(hop), "path_finding": cause.id},
            "units": {
                **finding.units,
                **UNITS,
                "path_finding": EvidenceUnit(label="Cause"),
                **_omit(cause.units, finding.units),
            },
            "by_hand": tuple(steps),
            "through": (hop.host,) if elsewhere else (),
        }
    )


def _omit(units: Mapping[str, EvidenceUnit], known: Mapping[str, EvidenceUnit]) -> Mapping[str, EvidenceUnit]:
    return {key: unit for key, unit in units.items() if key not in known}


def find_same_cause(
    hop: PathHop, cause: Finding, findings: Iterable[Finding], playbooks: Mapping[str, Playbook]
) -> Finding | None:
    """The finding of the host's own diagnosis that already names what the path found there."""
    for finding in findings:
        check = next(check for check in playbooks[finding.playbook].checks if check.id == finding.id)
        same_place = finding.evidence.get("namespace", hop.namespace) == hop.namespace
        named = cause.id in (finding.id, *check.explains) and scopes_agree(finding.scope, cause.scope)
        if named and same_place and finding.severity is not Severity.INFO:
            return finding
    return None
