"""Checks tokens, scopes, network access and channels for `netdiag doctor`. Each problem comes with advice."""

import json
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping

from slack_sdk.errors import SlackApiError

from bot.adapters.slack.errors import CALL_ERRORS, error_code
from bot.adapters.slack.outbound.api import SlackApi
from bot.adapters.slack.outbound.users import explain_unusable_channel
from bot.adapters.slack.session import BotIdentity, clean_environment
from bot.adapters.slack.tokens import find_token_problems
from bot.core.errors import ConfigError

PreflightRow = tuple[str, bool | None, str, str]
"""The subject, whether it is a problem (None: unknown), the result and the advice."""
CHANNEL_ADVICE: Mapping[str, str] = {
    "channel_not_found": "type /invite @netdiag in that channel if it is private, or correct its id",
}


async def check_workspace(
    bot_token: str,
    app_token: str,
    base_url: str,
    audit_channel: str | None,
    other_channels: Mapping[str, str] | None = None,
    *,
    extra_checks: Callable[[SlackApi], Awaitable[None]] | None = None,
) -> AsyncIterator[PreflightRow]:
    """Check the workspace without changing anything. Yields each row as it is known, and stops at a bad token.

    `other_channels` maps the purpose of more channels to their ids. `extra_checks` runs further checks over the same
    connection.
    """
    if problems := find_token_problems(bot_token, app_token):
        for problem in problems:
            yield "tokens", True, problem.message, problem.advice
        return
    with clean_environment(base_url):
        api = SlackApi(bot_token, app_token, base_url)
        try:
            me = await api.open()
        except ConfigError as error:
            subject, advice = error.parts or (str(error), "")
            yield "tokens", True, subject, advice
            return
        try:
            yield "tokens", False, f"both are valid for {me.url or me.team}", ""
            if me.organization:
                yield "organisation", False, _describe_installation(me), ""
            if audit_channel:
                yield await _check_channel(api, "audit channel", audit_channel, "set slack_audit_channel to its id")
            else:
                status_text = "not set: audit log checkpoints are not posted"
                yield "audit channel", False, status_text, "set slack_audit_channel to a channel ID"
            for subject, channel in (other_channels or {}).items():
                yield await _check_channel(api, subject, channel, "set it to a channel id")
            if extra_checks is not None:
                await extra_checks(api)
        finally:
            await api.close()


async def read_own_messages(api: SlackApi, channel: str) -> str:
    """The bot's newest messages in a channel as JSON, or "" on an error, which another check reports."""
    try:
        answer = await api.client.conversations_history(channel=channel, limit=200)
    except CALL_ERRORS:
        return ""
    bot_messages = [message for message in answer.get("messages") or () if message.get("user") == api.me.user]
    return json.dumps(bot_messages)


def _describe_installation(me: BotIdentity) -> str:
    if me.team == me.organization:
        return (
            f"{me.organization}: installed for all workspaces; policy.yaml must list users as U…, without a workspace"
        )
    return f"{me.organization}: installed for the workspace {me.team}; only its members may approve"


async def _check_channel(api: SlackApi, subject: str, channel: str, advice: str) -> PreflightRow:
    try:
        answer = await api.client.conversations_info(channel=channel)
    except CALL_ERRORS as error:
        code = error_code(error)
        if not isinstance(error, SlackApiError):
            return subject, None, f"{channel}: Slack is not responding: {code}", "try again later"
        return subject, True, f"{channel}: {code}", CHANNEL_ADVICE.get(code, advice)
    info = answer.get("channel") or {}
    if not info.get("is_member"):
        return subject, True, f"the bot is not in #{info.get('name', channel)}", "type /invite @netdiag there"
    if info.get("is_archived"):
        return subject, True, f"#{info.get('name', channel)} is archived", "unarchive it, or choose another channel"
    sharing_problem = await explain_unusable_channel(api, channel)
    if sharing_problem:
        return subject, True, sharing_problem, "choose a channel that is not shared"
    return subject, False, f"#{info.get('name', channel)}", ""
