"""Reads the network errors in the logs of the last 30 minutes, whether or not the host is busy. Sweeps do not run it.

It reads the same lines as `failing_flows`, and likewise only known phrases, addresses and ports leave the host.
"""

import re
from collections.abc import Sequence

from bot.core.text import sanitize_text
from bot.core.visit.probe import DENIED, Cost, Facts, JoinedFacts, ParseError, PartialFacts, Probe, Reading
from bot.core.visit.quotes import MAX_LOG_NAME_LENGTH
from bot.core.visit.scripts import read_script
from bot.core.visit.units import Seconds
from bot.probes._shared.logs import require_logs
from bot.probes._shared.text import require_tools
from bot.probes.failing_flows.phrases import PHRASES
from bot.probes.failing_flows.script import MATCH_AGE, READ_LINES, compose_describer, compose_log_reader

MAX_MESSAGES_PER_LOG = 20
MAX_READING_SECONDS = 10
_MORE_ERRORS = (
    "ECONNREFUSED", "ECONNRESET", "ETIMEDOUT", "EHOSTUNREACH", "ENETUNREACH", "EADDRNOTAVAIL", "EADDRINUSE", "ENOBUFS",
    "EMSGSIZE", "EAI_AGAIN", "getaddrinfo ENOTFOUND", "UnknownHostException", "SocketTimeoutException",
    "SSLHandshakeException", "Connection reset", "Connection aborted", "Message too long", "Network is down",
    "Address not available", "Address family not supported", "Failed to connect", "Unable to connect",
    "connect timeout", "connection timeout", "Read timed out", "Operation timed out", "handshake timeout",
    "context deadline exceeded", "lookup failed", "NameResolutionError", "could not translate host name",
    "certificate has expired", "WORKER TIMEOUT", "lease expired", "lease lost", "Lost carrier",
)  # fmt: skip
"""Errors that are worth showing, but too ambiguous for a finding. They are also used as a regular expression."""
_TERMINATION_STATES = {
    "sQ": "timeout queue expired",
    "sC": "timeout connect expired",
    "sH": "timeout server expired before the response headers",
    "sD": "timeout server expired during the transfer",
    "SC": "no server accepted the connection",
    "SH": "the server closed before the response headers",
    "SD": "the server closed during the transfer",
    "RC": "HAProxy ran out of a local resource",
}
_ERROR = re.compile(r"error (\S+) ([0-9]{1,6}) ([0-9]{1,6}) ([0-9]{1,6}) (.+)")


class LoggedError(Facts):
    """The lines of one log that have the same message."""

    log: str
    """Path of the log, or "journal"."""
    message: str
    """The known phrases in the lines, and the address and port. "..." stands for other text."""
    count: int
    """Number of such lines among the last 500 of the log."""
    seconds_ago: Seconds[float]
    """Age of the newest one."""
    first_seconds_ago: Seconds[float]
    """Age of the oldest one."""


class RecentLogsFacts(PartialFacts):
    """Network errors in the journal, /var/log and Docker's logs. Lines without a time of day are skipped."""

    errors: list[LoggedError]
    """The errors, newest first; at most 20 for each log."""


COUNT_ERRORS = (
    compose_describer((*PHRASES, *_MORE_ERRORS))
    + READ_LINES
    + MATCH_AGE
    + read_script(__name__, "count_errors.awk", MORE_ERRORS="|".join(_MORE_ERRORS), MAX_MESSAGES=MAX_MESSAGES_PER_LOG)
)


def parse(readings: Sequence[Reading], _other_facts: JoinedFacts) -> RecentLogsFacts:
    """Raises ParseError, or NotApplicable if the host's owner has turned off log reading."""
    require_logs(readings[-1].text)
    errors = []
    unseen = []
    for line in filter(None, readings[-1].text.split("\n")):
        if match := _ERROR.fullmatch(line):
            errors.append(_build_error(match))
        elif line.startswith("unreadable "):
            unseen.append(f"{sanitize_text(line.removeprefix('unreadable '), MAX_LOG_NAME_LENGTH)}: {DENIED}")
        elif line == "no journal":
            unseen.append("journalctl failed or timed out")
        elif line == "out of time":
            unseen.append(f"not all logs could be read in {MAX_READING_SECONDS} s")
        else:
            raise ParseError(f"expected a logged error, got {line[:60]!r}")
    errors.sort(key=lambda error: (error.seconds_ago, error.log, error.message))
    return RecentLogsFacts(errors=errors, unseen=sorted(unseen))


def _build_error(match: re.Match[str]) -> LoggedError:
    log, count, newest_age, oldest_age, message = match.groups()
    if meaning := _TERMINATION_STATES.get(message.partition("termination state ")[2]):
        message += f" ({meaning})"
    return LoggedError(
        log=sanitize_text(log, MAX_LOG_NAME_LENGTH),
        message=sanitize_text(message),
        count=int(count),
        seconds_ago=float(newest_age),
        first_seconds_ago=float(oldest_age),
    )


PROBE = Probe(
    name="recent_logs",
    question="Which network errors were logged recently?",
    script=require_tools("awk", "find", "stat")
    + compose_log_reader(COUNT_ERRORS)
    + read_script(__name__, "read.sh", MAX_READING_SECONDS=MAX_READING_SECONDS),
    parse=parse,
    facts=RecentLogsFacts,
    root=True,
    cost=Cost.MODERATE,
    timeout=20.0,
    max_bytes=2_097_152,
    runs_alone=True,
)
