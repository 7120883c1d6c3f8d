"""Classifies errors of Slack's Web API and says how to fix them."""

from collections.abc import Mapping
from http import HTTPStatus

import aiohttp
from slack_sdk.errors import SlackApiError, SlackClientError

UNCERTAIN_ERRORS = frozenset({"fatal_error", "internal_error", "service_unavailable", "request_timeout"})
"""Error codes after which the call may still have taken effect."""

RATE_LIMITED = frozenset({"ratelimited", "rate_limited"})
"""Error codes for a rate-limited call, which had no effect and can be retried."""

TOKEN_REFUSED = frozenset({"account_inactive", "invalid_auth", "not_authed", "token_expired", "token_revoked"})
"""Error codes after which every call fails until the token is replaced."""

BLOCKS_REJECTED = frozenset(
    {"invalid_arguments", "invalid_blocks", "invalid_blocks_format", "msg_blocks_too_long", "msg_too_long"}
)
"""Error codes for a message that Slack may still accept without its blocks."""

CALL_ERRORS = (SlackClientError, aiohttp.ClientError, TimeoutError)
"""Exceptions of a call that Slack refuses (SlackApiError and others) or that cannot reach Slack."""


class SlackBusy(SlackClientError):
    """The call was not made because it would have to wait too long for the rate limit."""


class ResponseRefused(SlackClientError):
    """A response URL refused a message. The argument is Slack's error code."""


ADVICE_BY_POST_ERROR: Mapping[str, str] = {
    "not_in_channel": "I am not in this channel. Invite me with /invite and try again.",
    "channel_not_found": "I cannot join direct messages, so ask in a channel. In a private channel, /invite me first.",
    "is_archived": "This channel is archived. Ask in another one.",
    "restricted_action": "This workspace does not let me post here. Ask in another channel.",
    "restricted_action_read_only_channel": "This channel is read-only. Ask in another one.",
    "restricted_action_thread_only_channel": "This channel only allows replies. Mention me in a thread.",
    "restricted_action_non_threadable_channel": "This channel has no threads. Ask in another one.",
    "restricted_action_thread_locked": "This thread is locked. Ask in the channel.",
    "missing_scope": "I cannot join group messages. Ask in a channel.",
    "messages_tab_disabled": "Direct messages with me are disabled. Ask in a channel.",
}
"""Error codes that mean the bot cannot post somewhere, with advice."""


def error_code(error: BaseException) -> str:
    if isinstance(error, SlackBusy):
        return "ratelimited"
    if isinstance(error, ResponseRefused):
        return str(error)
    if not isinstance(error, SlackApiError):
        return type(error).__name__
    # For an HTML error page the SDK gives an empty dict, and for plain text a string.
    if isinstance(error.response.data, dict):
        code = error.response.data.get("error")
    else:
        code = None
    return str(code or f"http_{error.response.status_code}")


def may_have_succeeded(error: BaseException) -> bool:
    return is_outage(error) or error_code(error) in UNCERTAIN_ERRORS


def is_outage(error: BaseException) -> bool:
    """Whether Slack was unreachable or failed internally, so that a retry may succeed."""
    if isinstance(error, SlackApiError):
        status = error.response.status_code
        return status >= HTTPStatus.INTERNAL_SERVER_ERROR or error_code(error) == "service_unavailable"
    return not isinstance(error, SlackClientError)


def read_retry_after(error: BaseException) -> float | None:
    if not isinstance(error, SlackApiError):
        return None
    if error.response.status_code != 429 and error_code(error) not in RATE_LIMITED:  # noqa: PLR2004 - the HTTP status
        return None
    headers = {str(name).lower(): value for name, value in (error.response.headers or {}).items()}
    try:
        return max(float(headers.get("retry-after", 1)), 1)
    except ValueError:
        return 1
