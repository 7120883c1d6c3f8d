"""Derives a `path` question from a finding that names a failing connection."""

from collections.abc import Iterator
from typing import Any

from bot.core.errors import RequestError
from bot.core.path.question import PathQuestion, parse_question
from bot.core.report.report import Finding, Severity

DESTINATION_KEYS = ("to", "server", "remote", "real_server", "towards")
"""Scope or evidence keys that hold a destination as ADDRESS:PORT, or a list of destinations."""
SOURCE_KEYS = ("client", "namespace")
"""Keys that hold the name of the source's network namespace."""
UNNAMED_NETNS_PREFIX = "net:["


def find_question(host: str, finding: Finding) -> PathQuestion | None:
    """The question for the first connection that the finding names. None if it names none with a port."""
    attributes = {**finding.evidence, **finding.scope}
    if finding.severity is Severity.INFO:
        return None
    default_namespace = "" if "netns" in attributes else "host"
    namespace = next((str(attributes[key]) for key in SOURCE_KEYS if key in attributes), default_namespace)
    if not namespace or namespace.startswith(UNNAMED_NETNS_PREFIX):
        return None
    source = host if namespace == "host" else f"{host}/{namespace}"
    udp = str(attributes.get("service", "")).endswith("/udp")
    return next(_parse_destinations(source, [attributes.get(key) for key in DESTINATION_KEYS], udp=udp), None)


def _parse_destinations(source: str, values: list[Any], *, udp: bool) -> Iterator[PathQuestion]:
    for value in values:
        destinations = value if isinstance(value, list | tuple) else [value]
        for destination in destinations:
            try:
                question = parse_question(source, destination if isinstance(destination, str) else "", udp=udp)
            except RequestError:
                continue
            if question.port is not None and question.url is None:
                yield question
