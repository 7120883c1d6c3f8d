"""Detects a wrong token by its format, without calling Slack. Messages never contain the token."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from itertools import chain

BOT_PREFIX = "xoxb-"
APP_PREFIX = "xapp-"
BOT_TOKEN_LABEL = f"the bot token ({BOT_PREFIX}…)"
APP_TOKEN_LABEL = f"the app-level token ({APP_PREFIX}…)"
COPY_ADVICE: Mapping[str, str] = {
    BOT_PREFIX: f"copy the Bot User OAuth Token ({BOT_PREFIX}…) from the app's OAuth & Permissions page",
    APP_PREFIX: f"copy an app-level token ({APP_PREFIX}…) with the scope connections:write from Basic Information",
}
KINDS: Mapping[str, str] = {
    rf"{BOT_PREFIX}.*": BOT_TOKEN_LABEL,
    rf"{APP_PREFIX}.*": APP_TOKEN_LABEL,
    r"xoxp-.*": "a user token (xoxp-…)",
    r"xoxe\..*": "a token that expires after 12 hours (xoxe…): token rotation is enabled for the app",
    r"xoxe-.*": "a refresh token (xoxe-…)",
    r"xox[a-z]-.*": "a token of another kind (xox…)",
    r"[0-9a-f]{32}": "the signing secret or the client secret",
    r"https?://.*": "a URL",
    r"[~./].*": "a path: prefix it with file:",
    r"": "nothing",
}
"""Values that are commonly mistaken for a token. The first pattern that matches the whole value applies."""


@dataclass(frozen=True, slots=True)
class TokenProblem:
    """What is wrong with the token of a setting, and the advice."""

    message: str
    advice: str

    def __str__(self) -> str:
        return f"{self.message}; {self.advice}"


def find_token_problems(bot_token: str, app_token: str) -> tuple[TokenProblem, ...]:
    tokens = {"slack_bot_token": (bot_token, BOT_PREFIX), "slack_app_token": (app_token, APP_PREFIX)}
    if _strip_quotes(bot_token).startswith(APP_PREFIX) and _strip_quotes(app_token).startswith(BOT_PREFIX):
        message = (
            f"the tokens are swapped: slack_bot_token has {APP_TOKEN_LABEL}, and slack_app_token {BOT_TOKEN_LABEL}"
        )
        return (TokenProblem(message, "swap them"),)
    return tuple(chain.from_iterable(_find_problems(name, *token) for name, token in tokens.items()))


def _strip_quotes(token: str) -> str:
    return token.strip().strip("\"'“”")


def _find_problems(name: str, token: str, prefix: str) -> Iterator[TokenProblem]:
    unquoted_token = _strip_quotes(token)
    if not unquoted_token.startswith(prefix):
        kind = next(
            (description for pattern, description in KINDS.items() if re.fullmatch(pattern, unquoted_token, re.DOTALL)),
            "no token",
        )
        yield TokenProblem(f"{name} has {kind}", COPY_ADVICE[prefix])
    elif unquoted_token != token.strip():
        yield TokenProblem(f"{name} has quotation marks around the token", "remove them")
    elif not re.fullmatch(r"[\w.-]+", token, re.ASCII):
        yield TokenProblem(f"{name} has a space, a line break or another invalid character", "remove it")
