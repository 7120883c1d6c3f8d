"""Reads what stopping a container takes on this host. It runs only when such a change is about to be proposed."""

import re
from collections.abc import Sequence

from bot.core.visit.probe import Facts, JoinedFacts, ParseError, Probe, Reading
from bot.core.visit.scripts import read_script


class ContainerRuntimeFacts(Facts):
    """The Container Runtime Interface (CRI) of a Kubernetes node."""

    socket: str = ""
    """Path of the CRI socket; empty when there is none."""
    client: str = ""
    """The program that can call it: the path of crictl, or else "curl" if that supports HTTP/2; empty without one."""
    ignoring_sigterm: list[int] = []  # noqa: RUF012 - pydantic copies defaults
    """Pids that are PID 1 of a container and have no handler for SIGTERM. The kernel discards that signal for them."""


_LINE = re.compile(r"(socket|client) ([\w./-]{1,100})|deaf (\d{1,10})")


def parse(readings: Sequence[Reading], _other_facts: JoinedFacts) -> ContainerRuntimeFacts:
    """Parse the socket, the first client and the pids. Raises ParseError."""
    fields: dict[str, str] = {}
    pids_ignoring_sigterm = []
    for line in readings[-1].text.splitlines():
        if (match := _LINE.fullmatch(line)) is None:
            raise ParseError(f"expected a socket, a client or a pid, got {line[:60]!r}")
        field_name, value, pid = match.groups()
        if pid:
            pids_ignoring_sigterm.append(int(pid))
        else:
            fields.setdefault(field_name, value)
    return ContainerRuntimeFacts(**fields, ignoring_sigterm=pids_ignoring_sigterm)


PROBE = Probe(
    name="container_runtime",
    question="How can a container be stopped on this host?",
    script=read_script(__name__, "inspect.sh"),
    parse=parse,
    facts=ContainerRuntimeFacts,
)
