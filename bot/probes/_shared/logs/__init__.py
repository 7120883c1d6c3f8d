"""The one mechanism that finds and reads logs on a host. `docs/contributing/privileges.md` describes its stages.

No text of a log is sent by default. A probe matches each line against its own list of phrases, and prints the phrase
and the values that it parsed. That happens after the unprivileged read, because a log's owner can tamper with the read.
"""

from bot.core.visit.probe import NoEvidence, NotApplicable
from bot.core.visit.unprivileged import split_not_read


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
