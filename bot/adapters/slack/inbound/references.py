"""Converts Slack's references in a message (`<@U0BOB>`, `<#C0NETOPS>`) back to the names that its author saw."""

import asyncio
import re
from collections.abc import Mapping, Sequence
from html import escape

import structlog

from bot.adapters.slack.errors import CALL_ERRORS, error_code
from bot.adapters.slack.outbound.api import SlackApi

log = structlog.get_logger()

MAX_LOOKUPS = 10
TIMEOUT_SECONDS = 1.0
"""Seconds for all lookups together. They precede the acknowledgement, which is due within three."""
_REFERENCE = re.compile(r"<([@#!])([^<>|]{1,80})(?:\|([^<>]{0,80}))?>")


def remove_mention(text: str, bot_user: str) -> str:
    return re.sub(rf"<@{re.escape(bot_user)}(\|[^>]*)?>", " ", text).strip()


def find_references(text: str) -> Sequence[tuple[str, str]]:
    references = ((kind, ident) for kind, ident, label in _REFERENCE.findall(text) if kind != "!" and not label)
    return tuple(dict.fromkeys(references))


def resolve_references(text: str, names: Mapping[str, str]) -> str:

    def format_reference(match: re.Match[str]) -> str:
        kind = match[1]
        ident = match[2]
        label = (match[3] or "").removeprefix("@")
        if kind == "!":  # a user group, @here or a date
            return label if ident.startswith("date^") else f"@{label or ident.rpartition('^')[2]}"
        return f"{kind}{label or escape(names.get(ident, ident), quote=False)}"

    return _REFERENCE.sub(format_reference, text)


async def look_up_names(api: SlackApi, text: str) -> Mapping[str, str]:
    name_by_id: dict[str, str] = {}
    try:
        async with asyncio.timeout(TIMEOUT_SECONDS):
            for kind, ident in find_references(text)[:MAX_LOOKUPS]:
                try:
                    name_by_id[ident] = await _look_up_name(api, kind, ident)
                except CALL_ERRORS as error:
                    log.warning("slack.name.unknown", id=ident, fault=error_code(error))
    except TimeoutError:
        log.warning("slack.names.late", known=len(name_by_id))
    return {ident: name for ident, name in name_by_id.items() if name}


async def _look_up_name(api: SlackApi, kind: str, ident: str) -> str:
    if kind == "#":
        channel = (await api.client.conversations_info(channel=ident)).get("channel") or {}
        return str(channel.get("name") or "")
    person = (await api.client.users_info(user=ident)).get("user") or {}
    profile = person.get("profile") or {}
    return str(profile.get("display_name") or person.get("name") or "")
