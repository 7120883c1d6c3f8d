"""Reads who is in a Slack user group now, for whoever is asked to approve a change."""

from bot.adapters.slack.errors import CALL_ERRORS, error_code
from bot.adapters.slack.outbound.api import SlackApi
from bot.engine.ports.on_call import OnCallUnknown


class SlackUsergroups:
    """Serves `ports.OnCall` for Slack user groups."""

    def __init__(self, api: SlackApi) -> None:
        self._api = api

    async def list_on_call(self, source: str) -> tuple[str, ...] | OnCallUnknown:
        """Who is in the user group with this id."""
        try:
            answer = await self._api.client.usergroups_users_list(usergroup=source)
        except CALL_ERRORS as error:
            return OnCallUnknown(f"Slack refused: {error_code(error)}", error_code(error))
        users = answer.get("users")
        if not isinstance(users, list):
            return OnCallUnknown("Slack did not say who is in it")
        return tuple(f"slack:{self._api.me.team}:{user}" for user in users)
