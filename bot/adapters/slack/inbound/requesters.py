"""Admits only users of the bot's workspace or of its Enterprise organisation.

In an organisation, a payload may name this workspace, another one, the organisation or nothing as the user's team. All
of these are rewritten to `BotIdentity.team` before any listener runs, so that a user is always the same actor. The
right to approve is checked separately.
"""

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from typing import Any

import structlog
from slack_bolt.response import BoltResponse

from bot.adapters.slack.errors import CALL_ERRORS, error_code
from bot.adapters.slack.outbound.api import SlackApi
from bot.adapters.slack.outbound.users import is_in_organization
from bot.adapters.slack.views.answers import short_answer

log = structlog.get_logger()

EXTERNAL_USER_TEXT = "This netdiag belongs to another organisation and only responds to its members."
CACHE_SECONDS = 3600.0
"""Seconds for which a successful membership lookup is cached."""
TIMEOUT_SECONDS = 1.5
"""Seconds for one call. Slack waits three seconds for an acknowledgement."""


@dataclass
class RequesterCheck:
    """Checks the sender of every command, click, form and mention."""

    api: SlackApi
    _verified_until: dict[str, float] = field(default_factory=dict)

    async def admit(self, body: dict[str, Any], next_: Callable[[], Awaitable[Any]]) -> BoltResponse | None:
        user_id, team_id = find_requester(body)
        if user_id:
            try:
                async with asyncio.timeout(TIMEOUT_SECONDS):
                    is_internal = await self._is_internal(body, user_id, team_id)
            except CALL_ERRORS as error:
                log.warning("slack.asker.unknown", user=user_id, team=team_id, fault=error_code(error))
                return BoltResponse(status=503)  # not acknowledged: Slack shows a failure, or sends the event again
            if not is_internal:
                log.warning("slack.stranger", user=user_id, team=team_id)
                await self._decline(body, user_id)
                return BoltResponse(status=200)
            normalize_team(body, self.api.me.team)
        await next_()
        return None

    async def _is_internal(self, body: dict[str, Any], user_id: str, team_id: str) -> bool:
        me = self.api.me
        now = self.api.queue.now()
        if "command" in body or team_id in {me.team, me.organization} - {""}:
            return True  # Slack offers commands only where the app is installed
        if not me.organization:
            return False
        if self._verified_until.get(user_id, now) <= now:
            response = await self.api.client.api_call("users.info", params={"user": user_id}, patience=TIMEOUT_SECONDS)
            profile = response.get("user")
            if not is_in_organization(profile or {}, me.organization):
                return False
            self._verified_until[user_id] = now + CACHE_SECONDS
        return True

    async def _decline(self, body: dict[str, Any], user_id: str) -> None:
        event = body.get("event") or {}
        message = short_answer("I cannot respond to you.", EXTERNAL_USER_TEXT)
        try:
            async with asyncio.timeout(TIMEOUT_SECONDS):
                if body.get("response_url"):
                    await self.api.respond(str(body["response_url"]), message)
                elif event.get("type") == "app_mention":
                    await self.api.post_ephemeral(
                        str(event.get("channel")), user_id, str(event.get("thread_ts") or ""), message
                    )
        except CALL_ERRORS as error:
            log.warning("slack.stranger.untold", user=user_id, fault=error_code(error))


def find_requester(body: dict[str, Any]) -> tuple[str, str]:
    """The user and team of a payload. Both are empty if no user sent it."""
    event = body.get("event")
    user = body.get("user")
    if isinstance(event, dict):
        if event.get("bot_id") or not isinstance(event.get("user"), str):
            return "", ""
        return event["user"], str(event.get("user_team") or event.get("team") or body.get("team_id") or "")
    if isinstance(user, dict):
        return str(user.get("id") or ""), str(user.get("team_id") or (body.get("team") or {}).get("id") or "")
    return str(body.get("user_id") or ""), str(body.get("team_id") or "")


def normalize_team(body: dict[str, Any], team: str) -> None:
    event = body.get("event")
    user = body.get("user")
    if isinstance(user, dict):
        user["team_id"] = team
        body["team"] = {**(body.get("team") or {}), "id": team}
        return
    body["team_id"] = team
    if isinstance(event, dict) and "team" in event:
        event["team"] = event["user_team"] = team
