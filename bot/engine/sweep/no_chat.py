"""A notifier that posts nothing, for use without a chat. Results are still in the store and on the terminal."""

from collections.abc import Sequence

from bot.core.report.report import Report
from bot.core.report.request import RunProgress
from bot.core.sweep.digest import Digest
from bot.core.sweep.sweep import Sweep
from bot.engine.ports.chat import ClaimMessage, MessageLocation, Picture, claim_no_message


class NullNotifier:
    """Implements `Notifier` without a chat: posts nothing, and reports every digest as posted."""

    async def post_start(self, _sweep: Sweep, _run: str, _key: str, _progress: RunProgress) -> MessageLocation | None:
        return None

    async def update_progress(self, _sweep: Sweep, _location: MessageLocation, _progress: RunProgress) -> None:
        """Do nothing: there is no message to edit."""

    async def post_digest(
        self, _sweep: Sweep, _key: str, _digest: Digest, *, report: Report | None, pictures: Sequence[Picture]
    ) -> bool:
        del report, pictures
        return True

    async def post_message(
        self, _channel: str, _key: str, _title: str, _lines: Sequence[str], _ended_heading: str = ""
    ) -> MessageLocation | None:
        return None

    async def adopt_thread(self, _location: MessageLocation, _run: str) -> bool:
        return True

    async def post_diagnosis(
        self, _location: MessageLocation, _report: Report, _claim: ClaimMessage = claim_no_message
    ) -> bool:
        return True
