"""Reads the current members of a Slack user group, to find the approvers on call."""

from bot.adapters.slack.errors import CALL_ERRORS, error_code
from bot.adapters.slack.outbound.api import SlackApi
from bot.engine.ports.on_call import OnCallUnknown


class SlackUsergroups:
    """Serves `ports.OnCall` for Slack user groups."""

    def __init__(self, api: SlackApi) -> None:
        self._api = api

    async def list_on_call(self, source: str) -> tuple[str, ...] | OnCallUnknown:
        try:
            users = await self._list_members(source)
        except CALL_ERRORS as error:
            return OnCallUnknown(f"Slack refused: {error_code(error)}", error_code(error))
        if not isinstance(users, list):
            return OnCallUnknown("Slack did not list its members")
        return tuple(f"slack:{self._api.me.team}:{user}" for user in users)

    async def _list_members(self, group: str) -> object:
        """An organisation-wide token must name the group's workspace, so each one is tried."""
        client = self._api.client
        me = self._api.me
        teams = [None]
        if me.team == me.organization:
            teams = [team["id"] async for page in await client.auth_teams_list() for team in page["teams"]]
        for team in teams:
            try:
                return (await client.usergroups_users_list(usergroup=group, team_id=team)).get("users")
            except CALL_ERRORS as error:
                if error_code(error) != "no_such_subteam" or team == teams[-1]:
                    raise
        return None
