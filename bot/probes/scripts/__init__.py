"""Reads the scripts that the host's owner has declared, without running any."""

import re
from collections import defaultdict
from collections.abc import Sequence
from typing import Annotated

from bot.core.runbooks.host_programs import MAX_SCRIPT_SECONDS, READ_DECLARATIONS
from bot.core.text import sanitize_text
from bot.core.visit.probe import NULL_MEANS_ABSENT, Cost, Facts, JoinedFacts, NoEvidence, ParseError, Probe, Reading
from bot.core.visit.scripts import read_script
from bot.core.visit.units import Seconds

SCRIPT_NAME = "[a-z][a-z0-9_-]*"
_LINE = re.compile(
    rf"script {SCRIPT_NAME}|risk (low|medium|high)|timeout [0-9]{{1,3}}|user [\w.-]+|parameter \w+ [\w .:/@-]+"
    r"|sha256 (command|rollback|declaration) [0-9a-f]{64}|(description|command|rollback|refused) .*",
    re.ASCII,
)


class Script(Facts):
    """A declared script."""

    description: str
    """The owner's description."""
    risk: str
    """"low", "medium" or "high"."""
    user: str
    """The user that it runs as."""
    timeout: Seconds[int]
    """Its time limit in seconds."""
    parameters: Annotated[dict[str, str], NULL_MEANS_ABSENT]
    """The type of each parameter, such as "number 1..100"."""
    command: list[str]
    """Its path and arguments, with `{NAME}` for each parameter."""
    rollback: list[str]
    """The same for its rollback script. Empty if it has none."""
    sha256: Annotated[dict[str, str], NULL_MEANS_ABSENT]
    """The SHA-256 of "command", "rollback" and "declaration"."""
    refused: str
    """Why the host would not run it. Empty if it would."""


class ScriptsFacts(Facts):
    """The scripts in the host's /etc/netdiag/runbooks."""

    declared: Annotated[dict[str, Script], NULL_MEANS_ABSENT]
    """Each script, by name."""


def parse(readings: Sequence[Reading], _other_facts: JoinedFacts) -> ScriptsFacts:
    """Parse the `KEY VALUE` lines of each script. Raises ParseError, or NoEvidence for unusable declarations."""
    sections: dict[str, defaultdict[str, list[str]]] = {}
    section = None
    for line in readings[-1].text.splitlines():
        key, _, value = line.partition(" ")
        if key == "error":
            raise NoEvidence(sanitize_text(value, 400))
        if key == "script":
            section = sections[value] = defaultdict(list)
        if section is None or not _LINE.fullmatch(line):
            raise ParseError(f"expected a script's declaration, got {line[:60]!r}")
        section[key].append(value)
    return ScriptsFacts(declared={name: _build_script(name, values_by_key) for name, values_by_key in sections.items()})


def _build_script(name: str, values_by_key: defaultdict[str, list[str]]) -> Script:
    digests = dict(line.split() for line in values_by_key["sha256"])
    required_digests = {"command", "declaration"}
    if values_by_key["rollback"]:
        required_digests.add("rollback")
    is_declared = all(values_by_key[key] for key in ("description", "risk", "user", "timeout", "command"))
    if not is_declared or not (values_by_key["refused"] or digests.keys() == required_digests):
        raise ParseError(f"the declaration of script {name[:40]} is incomplete")
    return Script(
        description=sanitize_text(values_by_key["description"][0]),
        risk=values_by_key["risk"][0],
        user=sanitize_text(values_by_key["user"][0]),
        timeout=min(int(values_by_key["timeout"][0]), MAX_SCRIPT_SECONDS),
        parameters=dict(line.split(" ", 1) for line in values_by_key["parameter"]),
        command=values_by_key["command"],
        rollback=values_by_key["rollback"],
        sha256=digests,
        refused=sanitize_text("".join(values_by_key["refused"]), 400),
    )


PROBE = Probe(
    name="scripts",
    question="Which scripts has the host's owner declared?",
    script=READ_DECLARATIONS + read_script(__name__, "list.sh"),
    parse=parse,
    facts=ScriptsFacts,
    root=True,
    cost=Cost.MODERATE,
    timeout=30.0,
    runs_alone=True,
)
