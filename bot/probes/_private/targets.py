"""Defines what a private read can name on a host, and the part of the script that both probes share."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from pydantic import Field

from bot.core.text import sanitize_text
from bot.core.visit.probe import Facts, ParseError, PartialFacts, Probe
from bot.core.visit.program import with_parameters
from bot.core.visit.scripts import read_script
from bot.core.visit.unprivileged import split_not_read
from bot.probes._shared.logs.script import FIND_CONTAINER_ID

MAX_LINE_LENGTH = 1_500
"""Lines are masked before they are shortened for display, so the host's cut must come much later than that."""
KEY_FILES = (
    r"[._](keys?|pem|p8|p12|pfx|jks|keytab|psk|secrets?|htpasswd|env)$"
    r"|/(id_[a-z0-9_]+|g?shadow-?|htpasswd|passwd|secrets?)$|/([.]ssh|ssl/private|tls/private|secrets)/"
)
"""An extended regular expression for the paths that are never read."""
TARGET_FUNCTIONS = read_script(
    __name__, "targets.sh", FIND_CONTAINER_ID=FIND_CONTAINER_ID, MAX_CANDIDATES=200, MAX_PROCESSES=6
)


@dataclass(frozen=True, slots=True)
class Target:
    """`kind` is "unit", "container", "rootless", "pid", "process", or "defaults" for fixed sources of that name."""

    kind: str
    name: str
    label: str = ""


class Source(Facts):
    """The lines of one log or file, or a process's proxy variables. Secrets are not masked yet."""

    target: str
    """The name of the target that it belongs to."""
    name: str
    """Its path, or another name to display."""
    lines: list[tuple[int, str]] = Field(default_factory=list, repr=False)
    """Each with its number, or 0."""
    modified: int | None = None
    """The mtime of a file, in Unix seconds."""
    seconds: int | None = None
    """For a log that has older lines, the age of the first one here; null if unknown."""


class PrivateFacts(PartialFacts):
    """What a private read found."""

    is_allowed: bool
    """Whether the host's limits allow private reads."""
    refusal: str = ""
    """Why this kind of file may not be read, such as a `deny` line; empty if it may."""
    processes: list[str] = Field(default_factory=list)
    """The main processes of the targets, such as "nginx[812]"."""
    sources: list[Source] = Field(default_factory=list)
    """What was read."""
    notes: list[str] = Field(default_factory=list)
    """What was left out on purpose."""


def with_targets(probe: Probe[Any], targets: Iterable[Target]) -> Probe[Any]:
    return with_parameters(probe, private_targets=" ".join(f"{target.kind} {target.name}" for target in targets))


def split_permission(text: str) -> tuple[PrivateFacts, Sequence[str]]:
    """The facts that the first lines give, and the other lines. An error never quotes the text. Raises ParseError."""
    first_line, _, rest = text.partition("\n")
    if first_line not in ("on", "off"):
        raise ParseError("expected whether private reads are allowed")
    rest, reasons = split_not_read(rest)
    return PrivateFacts(is_allowed=first_line == "on", refusal="; ".join(reasons)), rest.split("\n")


def name_process(line: str) -> str | None:
    """The process in a line of `print_process`. Any user can take a server's name, so it has a user's uid."""
    match = re.fullmatch(r"process (\d+) (\d+) (.*)", line)
    if match is None:
        return None
    pid, uid, name = match.groups()
    return f"{sanitize_text(name, 64)}[{pid}]" + ("" if uid == "0" else f" of uid {uid}")


def describe_more(line: str) -> str:
    """The gap in a line "more COUNT"."""
    return f"only its first processes were read, and not the other {int(line.removeprefix('more '))}"
