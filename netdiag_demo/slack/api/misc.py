"""Web API methods about the app itself: tests, Socket Mode, workspace and bot info, validation of blocks."""

from collections.abc import Callable
from typing import Any

from netdiag_demo.slack.api.call import ApiCall, ApiError, ApiMethod
from netdiag_demo.slack.model import Json
from netdiag_demo.slack.state import WorkspaceState
from netdiag_demo.slack.validation import Problem, check_message, check_message_blocks, check_view


def api_test(_state: WorkspaceState, call: ApiCall) -> Json:
    """Return the arguments, or fail with the error that the caller asks for."""
    if error := call.text("error"):
        raise ApiError(error, args=dict(call.args))
    return {"args": dict(call.args)}


def auth_test(state: WorkspaceState, _call: ApiCall) -> Json:
    """Return the workspace and the bot that the token belongs to."""
    return {
        "url": f"{state.app.origin}/",
        "team": state.workspace.team_name,
        "user": state.app.name,
        "team_id": state.workspace.team_id,
        "user_id": state.app.user_id,
        "bot_id": state.app.bot_id,
        "app_id": state.app.app_id,
        "app_name": state.app.name,
        "is_enterprise_install": False,
    }


def list_teams(state: WorkspaceState, _call: ApiCall) -> Json:
    """Return the workspaces in which the app is installed."""
    other_teams = (
        state.organization.teams.values() if state.organization and state.organization.org_wide_install else ()
    )
    teams = [team for team in dict.fromkeys((*other_teams, state.workspace.team_id)) if team.startswith("T")]
    return {"teams": [{"id": team, "name": team} for team in teams], "response_metadata": {"next_cursor": ""}}


def connections_open(state: WorkspaceState, _call: ApiCall) -> Json:
    """Return a Socket Mode URL for one connection."""
    return {"url": f"{state.app.origin.replace('http', 'ws', 1)}/link/?{state.socket_mode.ticket()}"}


def team_info(state: WorkspaceState, _call: ApiCall) -> Json:
    """Return the workspace."""
    workspace = state.workspace
    return {
        "team": {
            "id": workspace.team_id,
            "name": workspace.team_name,
            "domain": workspace.domain,
            "email_domain": "",
            "icon": {},
        }
    }


def bots_info(state: WorkspaceState, call: ApiCall) -> Json:
    """Return the bot. Other bot ids are refused."""
    if call.text("bot", state.app.bot_id) != state.app.bot_id:
        raise ApiError("bot_not_found")
    bot = {
        "id": state.app.bot_id,
        "deleted": False,
        "name": state.app.name,
        "updated": 0,
        "app_id": state.app.app_id,
        "user_id": state.app.user_id,
        "icons": {},
    }
    return {"bot": bot}


def blocks_validate(_state: WorkspaceState, call: ApiCall) -> Json:
    """Check one of `blocks`, `message` or `view` against the Block Kit rules."""
    provided_arguments = [name for name in ("blocks", "message", "view") if call.args.get(name) not in (None, "")]
    if len(provided_arguments) != 1:
        message = "must provide exactly one of `blocks`, `view`, or `message`"
        raise ApiError("invalid_arguments", response_metadata={"messages": [message]})
    checks: dict[str, Callable[[Any], list[Problem]]] = {
        "blocks": check_message_blocks,
        "message": check_message,
        "view": check_view,
    }
    (argument,) = provided_arguments
    problems = checks[argument](call.json(argument, f"invalid_{argument}"))
    if problems:
        raise ApiError(f"invalid_{argument}", errors=[problem.to_json() for problem in problems])
    return {}


METHODS = (
    ApiMethod("api.test", api_test, "t4", credential="any"),
    ApiMethod("auth.teams.list", list_teams, "t2"),
    ApiMethod("auth.test", auth_test, "special", credential="any"),
    ApiMethod("apps.connections.open", connections_open, "t3", credential="app"),
    ApiMethod("team.info", team_info, "t3", ("team:read",)),
    ApiMethod("bots.info", bots_info, "t3", ("users:read",)),
    ApiMethod("blocks.validate", blocks_validate, "t4", credential="any"),
)
