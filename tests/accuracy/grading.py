"""Grades netdiag's JSON output against the injected fault, by the rules in `grading.yaml`."""

import ipaddress
import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from enum import StrEnum
from pathlib import Path

import yaml

from tests.accuracy.engineer import Document
from tests.accuracy.faults import Fault

RULES = yaml.load(Path(__file__).with_suffix(".yaml").read_text(), yaml.CSafeLoader)
CONTAINER_LABEL = re.compile(r"(?:^|\bin )([a-z][\w.-]*/[\w-]+)")


class Grade(StrEnum):
    """In order of precedence: one false claim spoils an answer, whatever else it says."""

    FALSE = "false"
    NAMED = "named"
    UNKNOWN = "unknown"
    HEALTHY = "called healthy"


@dataclass(frozen=True)
class Claim:
    """A finding that an answer presents, and where it locates the problem."""

    finding: str
    host: str
    container: str
    text: str
    is_cause: bool = True
    """False for a hop that is marked as failing besides the cause. It can mislead, but it is not the answer."""


def combine(grades: Iterable[Grade]) -> Grade:
    return min(grades, key=list(Grade).index)


def grade_answer(fault: Fault, document: Document) -> Grade:
    if "error" in document:
        return Grade.UNKNOWN
    status = document["summary"]["status"] if "hosts" in document else document["status"]
    default_grade = Grade.HEALTHY if status == "ok" else Grade.UNKNOWN
    return combine([default_grade, *(grade_claim(fault, claim) for claim in list_claims(document))])


def grade_claim(fault: Fault, claim: Claim) -> Grade:
    if _matches_location(fault, claim) and _names_item(fault, claim.text):
        return Grade.NAMED if claim.is_cause else Grade.UNKNOWN
    return Grade.UNKNOWN if claim.finding in RULES["observations"] else Grade.FALSE


def has_item_in_leads(fault: Fault, document: Document) -> bool:
    alternatives = RULES["leads"].get(f"{fault.kind}:{fault.change}") or RULES["leads"].get(fault.kind, ())
    leads = (lead for part in document.get("hosts", [document]) for lead in part.get("leads", ()))
    texts = [lead["summary"] for lead in leads if lead["host"] == fault.place.host]
    return any(_names_item(fault, text) or _matches_any(fault, alternatives, text) for text in texts)


def list_claims(document: Document) -> list[Claim]:
    if "error" in document:
        return []
    return list(_read_report(document) if "hosts" in document else _read_path(document))


def _read_path(path: Document) -> Iterator[Claim]:
    for hop in path["hops"]:
        host = hop["host"]
        container = _parse_container_name(hop["namespace"])
        if host == path["broken_at"] and path["cause"]["id"] in hop["findings"]:
            # The headline repeats the question, whose names must not count as part of the answer.
            yield Claim(path["cause"]["id"], host, container, path["summary"].partition(": ")[2])
        elif hop["state"] == "bad":
            yield Claim(hop["findings"][0], host, container, hop["summary"], is_cause=False)


def _read_report(report: Document) -> Iterator[Claim]:
    causes = {(cause["id"], host) for cause in report["summary"]["causes"] for host in cause["hosts"]}
    for host_report in report["hosts"]:
        for finding in host_report["findings"]:
            if (
                (finding["id"], host_report["host"]) not in causes
                or finding["explained_by"]
                or finding["severity"] == "info"
            ):
                continue
            evidence = finding["evidence"]
            text = finding["summary"]
            if location := evidence.get("broken_at"):
                host, _, namespace = location.partition("/")
                # The text describes the failing traffic, and then the result of tracing it, beginning with the place.
                trace_text = re.split(rf"[:.] (?={re.escape(location)} )", text, maxsplit=1)[-1]
                yield Claim(evidence["path_finding"], host, _parse_container_name(namespace), trace_text)
            else:
                label = CONTAINER_LABEL.search(text) if "netns" in finding["scope"] else None
                yield Claim(finding["id"], host_report["host"], _parse_container_name(label[1] if label else ""), text)


def _parse_container_name(namespace: str) -> str:
    return "" if namespace == "host" else namespace.rpartition("/")[2]


def _matches_location(fault: Fault, claim: Claim) -> bool:
    return claim.host == fault.place.host and claim.container in {fault.place.container, *fault.shared_with}


def _names_item(fault: Fault, text: str) -> bool:
    alternatives = RULES["names"].get(f"{fault.kind}:{fault.change}") or RULES["names"][fault.kind]
    return _matches_any(fault, alternatives, text)


def _matches_any(fault: Fault, alternatives: Iterable[Iterable[str]], text: str) -> bool:
    return any(all(_matches(fault, pattern, text) for pattern in patterns) for patterns in alternatives)


def _matches(fault: Fault, pattern: str, text: str) -> bool:
    if pattern == "<network>":
        return _mentions_network(fault.terms["network"], text)

    def expand_placeholder(placeholder: re.Match[str]) -> str:
        term = fault.terms[placeholder[1]]
        if not term:
            return "" if placeholder[2] else "(?!)"
        return rf"(?<![\w-]){re.escape(term)}(?![\w-]|\.\w)"

    return re.search(re.sub(r"<(\w+)(\?)?>", expand_placeholder, pattern), text, re.IGNORECASE) is not None


def _mentions_network(network: str, text: str) -> bool:
    fault_network = ipaddress.ip_network(network)
    if fault_network.prefixlen == 0 and "default" in text:
        return True
    for word in re.findall(r"[\da-f:.]*[\da-f](?:/\d+)?", text):
        with suppress(ValueError):
            mentioned = ipaddress.ip_network(word, strict=False)
            if mentioned == fault_network or (
                mentioned.num_addresses == 1 and mentioned.network_address in fault_network
            ):
                return True
    return False
