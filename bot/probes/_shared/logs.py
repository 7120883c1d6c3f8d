"""Shell and awk code that the probes which read logs share.

No text of a log is sent by default. A probe matches each line against its own list of phrases, and prints the phrase
and the values that it parsed. That happens after the unprivileged read, because a log's owner can tamper with the read.
"""

from bot.core.visit.probe import NoEvidence, NotApplicable
from bot.core.visit.quotes import QUOTED_LINE_KEYWORD
from bot.core.visit.scripts import read_script
from bot.core.visit.unprivileged import UNPRIVILEGED, split_not_read
from bot.probes._shared.text import LIST_DESCRIPTORS

LOG_FUNCTIONS = UNPRIVILEGED + LIST_DESCRIPTORS + read_script(__name__, "logs.read.sh")
"""Shell functions that read logs without privileges."""
LOG_VALUES = read_script(__name__, "logs.values.awk", QUOTE=QUOTED_LINE_KEYWORD)
"""awk functions that validate addresses and print quoted lines."""


def are_logs_denied(text: str) -> bool:
    """Whether a probe's output says that the host's owner has turned off log reading."""
    return "not-read logs denied" in text.splitlines()


def require_logs(text: str) -> None:
    """Raise NotApplicable if the host's owner has turned off log reading, and NoEvidence if it would not be safe."""
    _, reasons = split_not_read(text)
    if not reasons:
        return
    if are_logs_denied(text):
        raise NotApplicable(reasons[0])
    raise NoEvidence(reasons[0])
