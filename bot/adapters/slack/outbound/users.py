"""Looks up Slack users at each decision, without a cache."""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from slack_sdk.errors import SlackApiError

from bot.adapters.slack.errors import CALL_ERRORS, error_code
from bot.adapters.slack.outbound.api import SlackApi
from bot.core.errors import ConfigError, Unavailable
from bot.core.people import AccountStatus, Actor
from bot.core.text import sanitize_text

_KEY = re.compile(r"slack:([TE][A-Z0-9]{1,20}):([UW][A-Z0-9]{1,20})")

REQUIRED_DENY_FLAGS: Mapping[str, str] = {
    "deleted": "is deactivated",
    "is_restricted": "is a guest",
    "is_ultra_restricted": "is a single-channel guest",
    "is_bot": "is a bot",
}
"""Flags that users.info returns for an active account, and what each means when set. A missing flag means refusal."""
OPTIONAL_DENY_FLAGS: Mapping[str, str] = {
    "is_stranger": "belongs to another workspace",
    "is_workflow_bot": "is a workflow",
    "is_connector_bot": "is a connector",
    "is_invited_user": "has not accepted the invitation",
}
"""Flags that users.info returns only where they apply. Slack documents that a missing flag means no."""
NOT_LOOKED_UP = "the channel could not be looked up"

# netdiag's own error codes: the channel is shared with another organisation; Slack's answer lacks a field.
SHARED = "shared"
INCOMPLETE = "incomplete_answer"

SLACKBOT = "USLACKBOT"
"""Slack's own bot, for which `is_bot` is false."""


def explain_ineligible_user(user: Mapping[str, Any], team: str, user_id: str, organization: str = "") -> str | None:
    """The reason why this user may not approve, or None. `team` is the organisation for an org-wide installation."""
    if user.get("id") != user_id:
        return _find_response_problem(user, user_id)
    if user.get("deleted") is True:  # Slack omits most other fields of such an account
        return REQUIRED_DENY_FLAGS["deleted"]
    if team and team == organization:
        if not is_in_organization(user, organization):
            return "belongs to another organisation"
    elif user.get("team_id") != team and team not in list_workspaces(user, organization):
        return "belongs to another workspace"
    if problem := _find_response_problem(user, user_id):
        return problem
    reasons = [reason for name, reason in REQUIRED_DENY_FLAGS.items() if user[name]]
    reasons += [reason for name, reason in OPTIONAL_DENY_FLAGS.items() if user.get(name, False) is not False]
    if user_id == SLACKBOT:
        reasons.append("is a bot")
    return reasons[0] if reasons else None


def _find_response_problem(user: Mapping[str, Any], user_id: str) -> str | None:
    if user.get("id") != user_id:
        return "could not be looked up: Slack returned a different user"
    missing_flags = [name for name in REQUIRED_DENY_FLAGS if not isinstance(user.get(name), bool)]
    if missing_flags:
        return f"could not be looked up: Slack's response lacks {', '.join(missing_flags)}"
    return None


def is_in_organization(user: Mapping[str, Any], organization: str) -> bool:
    account = user.get("enterprise_user")
    return bool(organization) and isinstance(account, Mapping) and account.get("enterprise_id") == organization


def list_workspaces(user: Mapping[str, Any], organization: str) -> tuple[str, ...]:
    if is_in_organization(user, organization):
        teams = user["enterprise_user"].get("teams")
    else:
        teams = ()
    if isinstance(teams, list):
        return tuple(team for team in teams if isinstance(team, str))
    return ()


class SlackDirectory:
    """Implements `PeopleDirectory` for `slack:TEAM:USER` keys. `usergroups` returns the groups in the policy."""

    def __init__(self, api: SlackApi, usergroups: Callable[[], Iterable[str]] = tuple) -> None:
        self._api = api
        self._usergroups = usergroups

    async def get_account(self, key: str) -> AccountStatus:
        """Look up a user now. If the lookup fails, the account has an `ineligible_reason`.

        Raises Unavailable until Slack has been reached once, so that a reboot does not invalidate an approval.
        """
        match = _KEY.fullmatch(key)
        if match is None:
            reason = f"is not a Slack user: {sanitize_text(key, 60)}"
            return AccountStatus(Actor("slack", key.removeprefix("slack:")), ineligible_reason=reason)
        team, user_id = match.groups()
        actor = Actor("slack", f"{team}:{user_id}")
        if not self._api.is_open:
            raise Unavailable(f"{user_id} cannot be looked up: not connected to Slack")
        me = self._api.me
        if team not in (me.team, me.organization) and me.team != me.organization:
            return AccountStatus(actor, ineligible_reason="belongs to another workspace")
        try:
            answer = await self._api.client.users_info(user=user_id)
            user_info = answer.get("user")
            person: Mapping[str, Any] = user_info if isinstance(user_info, Mapping) else {}
            actor = Actor("slack", f"{team}:{user_id}", sanitize_text(str(person.get("name") or user_id), 80))
            problem = explain_ineligible_user(person, me.team, user_id, me.organization)
            if problem:
                is_incomplete = problem == _find_response_problem(person, user_id)
                return AccountStatus(actor, problem, lookup_error=INCOMPLETE if is_incomplete else "")
            # A token of the whole organisation has to name the workspace of a group.
            if me.team == me.organization:
                teams = list_workspaces(person, me.organization)
            else:
                teams = ("",)
            return AccountStatus(actor, "", await self._find_usergroups(user_id, teams))
        except CALL_ERRORS as error:
            return AccountStatus(
                actor, ineligible_reason=f"could not be looked up: {error_code(error)}", lookup_error=error_code(error)
            )
        except (LookupError, ConfigError) as error:
            return AccountStatus(
                actor, ineligible_reason=f"could not be looked up: {error.args[0]}", lookup_error=INCOMPLETE
            )

    async def _find_usergroups(self, user: str, teams: Sequence[str]) -> frozenset[str]:
        groups = sorted(set(self._usergroups()))
        return frozenset([group for group in groups if await self._is_in_usergroup(user, group, teams)])

    async def _is_in_usergroup(self, user: str, group: str, teams: Sequence[str]) -> bool:
        for team in teams:
            try:
                answer = await self._api.client.usergroups_users_list(usergroup=group, team_id=team or None)
            except SlackApiError as error:
                if team and error_code(error) == "no_such_subteam":
                    continue  # a group of another workspace
                raise
            users = answer.get("users")
            if not isinstance(users, list):
                raise LookupError(f"Slack did not list the members of user group {group}")  # noqa: TRY004 - bad data from Slack, not a wrong type here
            if user in users:
                return True
        return False


@dataclass(frozen=True, slots=True)
class ChannelProblem:
    """Why the bot must not post in a channel. `code` is `SHARED`, `INCOMPLETE` or Slack's error code."""

    code: str
    text: str


async def check_channel(api: SlackApi, channel: str) -> ChannelProblem | None:
    """The reason not to post or accept decisions here: the channel is, or may be, externally shared."""
    try:
        answer = await api.client.conversations_info(channel=channel)
    except CALL_ERRORS as error:
        return ChannelProblem(error_code(error), f"{NOT_LOOKED_UP}: {error_code(error)}")
    channel_info = answer.get("channel")
    return check_sharing(channel_info if isinstance(channel_info, Mapping) else {})


def check_sharing(channel: Mapping[str, Any]) -> ChannelProblem | None:
    """Return why the channel counts as shared with another organisation, or None. A missing flag counts as shared."""
    if channel.get("is_im") is True and channel.get("is_ext_shared", False) is False:
        return None
    for name in ("is_ext_shared", "is_pending_ext_shared"):
        if not isinstance(channel.get(name), bool):
            return ChannelProblem(INCOMPLETE, f"{NOT_LOOKED_UP}: Slack's response lacks {name}")
        if channel[name]:
            return ChannelProblem(SHARED, "this channel is shared with another organisation")
    return None


async def explain_unusable_channel(api: SlackApi, channel: str) -> str | None:
    problem = await check_channel(api, channel)
    return problem.text if problem else None


def explain_shared_channel(channel: Mapping[str, Any]) -> str | None:
    problem = check_sharing(channel)
    return problem.text if problem else None
