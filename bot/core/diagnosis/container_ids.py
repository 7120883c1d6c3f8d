"""Adds the IDs of named containers to findings and measures, so that silences and baselines can still use an ID."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from bot.core.diagnosis.checks import PlainFacts
from bot.core.report.measure import Measure
from bot.core.report.report import Finding


def list_named_containers(facts: PlainFacts) -> Sequence[Mapping[str, Any]]:
    """The namespaces that are labelled with the name of a Docker or Podman container."""
    netns_samples = facts.by_probe.get("netns")
    # A plugin can replace the probe with one that has other facts.
    namespaces = netns_samples[-1].get("namespaces", {}).values() if isinstance(netns_samples, tuple) else ()
    return [namespace for namespace in namespaces if is_named_container(namespace)]


def is_named_container(namespace: Mapping[str, Any]) -> bool:
    name = namespace.get("container")
    container_id = namespace.get("container_id")
    return bool(container_id) and name != container_id and namespace.get("label") == name


def add_container_ids_to_findings(
    findings: Sequence[Finding], namespaces: Sequence[Mapping[str, Any]]
) -> Sequence[Finding]:
    container_id_by_netns = {namespace["id"]: namespace["container_id"] for namespace in namespaces}

    def add_id(finding: Finding) -> Finding:
        container_id = container_id_by_netns.get(str(finding.scope.get("netns")))
        return finding.model_copy(update={"container_id": container_id}) if container_id else finding

    return [add_id(finding) for finding in findings]


def add_container_ids_to_measures(
    measures: Sequence[Measure], namespaces: Sequence[Mapping[str, Any]]
) -> Sequence[Measure]:
    container_id_by_label = {namespace["label"]: namespace["container_id"] for namespace in namespaces}

    def add_id(measure: Measure) -> Measure:
        container_id = container_id_by_label.get(str(measure.scope.get("namespace")))
        return replace(measure, container_id=container_id) if container_id else measure

    return [add_id(measure) for measure in measures]
