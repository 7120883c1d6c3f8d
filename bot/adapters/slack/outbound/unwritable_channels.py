"""Notifies owners by DM when their channel rejects posts, which would otherwise look like a sweep with no findings."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import aiohttp
import structlog

from bot.adapters.slack.errors import CALL_ERRORS, error_code
from bot.adapters.slack.outbound.api import SlackApi
from bot.adapters.slack.outbound.users import SHARED, check_sharing
from bot.adapters.slack.views.blocks import Message, bold_line, fallback_text, rich_text_block, text_line
from bot.engine.ports import value_kinds
from bot.engine.ports.store import StorePort, StoreUnavailable

log = structlog.get_logger()

REASONS: Mapping[str, tuple[str, str]] = {
    "is_archived": ("is archived", "Unarchive it, or set another channel."),
    "not_in_channel": ("does not include me", "Type /invite @netdiag there."),
    "channel_not_found": ("no longer exists, or is private", "Type /invite @netdiag there, or set another channel."),
    "restricted_action": ("does not let me post", "Allow it in the channel's settings, or set another channel."),
    SHARED: ("is shared with another organisation", "Set a channel that is not shared."),
}
"""The problem and the advice for each error code that needs manual action. Other errors are retried."""
DETECTED_ONLY_ON_POST = "restricted_action"
"""The only one of these that cannot be detected before a post fails."""


@dataclass(frozen=True, slots=True)
class ChannelUse:
    """A source of messages, such as "sweep nightly", and the Slack id of its owner."""

    source: str
    owner: str


@dataclass
class UnwritableChannels:
    """Tracks channels that reject messages. `uses` returns what posts to one; `count` records each failure."""

    api: SlackApi
    store: StorePort
    uses: Callable[[str], Sequence[ChannelUse]] = lambda _channel: ()
    count: Callable[[str], None] = lambda _reason: None

    async def report(self, channel: str, code: str) -> None:
        """Notify the owners once if the error is permanent. `code` is an error code."""
        reason = next((word for word in REASONS if word in code), "")
        if not reason:
            return
        self.count(reason)
        try:
            await self._notify_once(channel, reason)
        except StoreUnavailable:
            log.exception("slack.silent.unread", channel=channel)

    async def check(self, channel: str) -> tuple[str, str]:
        """Check a channel and notify its owners. Returns the problem and advice, or two "". Raises StoreUnavailable."""
        stored_state = await self.store.get_value(value_kinds.SLACK_UNWRITABLE, channel) or {}
        previous_reason = str(stored_state.get("reason") or "")
        if not self.api.is_open:
            return REASONS.get(previous_reason, ("", ""))
        try:
            info = (await self.api.client.conversations_info(channel=channel)).get("channel") or {}
        except CALL_ERRORS as error:
            reason = error_code(error) if error_code(error) in REASONS else previous_reason  # an outage changes nothing
        else:
            reason = _find_unwritable_code(info)
            if not reason and previous_reason == DETECTED_ONLY_ON_POST:
                reason = previous_reason
        if reason:
            await self._notify_once(channel, reason)
        elif previous_reason:
            await self.mark_writable(channel)
        return REASONS.get(reason, ("", ""))

    async def _notify_once(self, channel: str, reason: str) -> None:
        stored_state = await self.store.get_value(value_kinds.SLACK_UNWRITABLE, channel)
        if stored_state is None or stored_state.get("reason") != reason:
            was_notified = await self._notify_owners(channel, reason)
            await self.store.put_value(
                value_kinds.SLACK_UNWRITABLE, channel, {"reason": reason if was_notified else ""}
            )

    async def mark_writable(self, channel: str) -> None:
        """Record a successful post, so that the owners are notified again of the next failure."""
        stored_state = await self.store.get_value(value_kinds.SLACK_UNWRITABLE, channel)
        if stored_state is not None and stored_state.get("reason"):
            await self.store.put_value(value_kinds.SLACK_UNWRITABLE, channel, {"reason": ""})

    async def _notify_owners(self, channel: str, reason: str) -> bool:
        """Send each owner one message. Returns False if Slack could not be reached."""
        problem, advice = REASONS[reason]
        uses = self.uses(channel)
        reached_slack = True
        for owner in dict.fromkeys(use.owner for use in uses if use.owner):
            source = " and ".join(use.source for use in uses if use.owner == owner)
            headline = f"The results of {source} cannot be posted"
            cause = text_line({"type": "channel", "channel_id": channel}, f" {problem}. {advice}")
            block = rich_text_block(bold_line(f"{headline}."), cause)
            message = Message(fallback_text(f"{headline}: its channel {problem}."), (block,))
            try:
                await self.api.post_dm(owner, message)
            except CALL_ERRORS as error:
                if isinstance(error, aiohttp.ClientConnectorError):
                    reached_slack = False
                log.error("slack.owner.untold", channel=channel, owner=owner, fault=error_code(error))  # noqa: TRY400 - expected
        if not any(use.owner for use in uses):
            log.error("slack.channel.unowned", channel=channel, reason=reason)
        return reached_slack


def _find_unwritable_code(channel: Mapping[str, Any]) -> str:
    if channel.get("is_archived"):
        return "is_archived"
    if not (channel.get("is_member") or channel.get("is_im")):
        return "not_in_channel"
    problem = check_sharing(channel)
    return SHARED if problem and problem.code == SHARED else ""
