"""Web API methods that list people and user groups."""

from netdiag_demo.slack import json_shapes
from netdiag_demo.slack.api.call import ApiCall, ApiError, ApiMethod, paginate
from netdiag_demo.slack.model import Json
from netdiag_demo.slack.state import WorkspaceState


def get_person(state: WorkspaceState, call: ApiCall) -> Json:
    """Return one person."""
    person = state.workspace.people.get(call.text("user"))
    if person is None:
        raise ApiError("user_not_found")
    return {"user": json_shapes.person_json(person, state.workspace.team_id)}


def list_people(state: WorkspaceState, call: ApiCall) -> Json:
    """Return all people, including the bot."""
    members, cursor = paginate(list(state.workspace.people.values()), call, 1_000)
    return {
        "members": [json_shapes.person_json(member, state.workspace.team_id) for member in members],
        "cache_ts": int(state.ids.now()),
        "response_metadata": {"next_cursor": cursor},
    }


def list_user_groups(state: WorkspaceState, call: ApiCall) -> Json:
    """Return the user groups, with their members if `include_users` is set."""
    groups = []
    for usergroup in state.workspace.usergroups.values():
        group: Json = {
            "id": usergroup.id,
            "team_id": state.workspace.team_id,
            "is_usergroup": True,
            "name": usergroup.name,
            "handle": usergroup.handle,
            "description": "",
            "is_external": False,
            "date_create": 0,
            "date_update": 0,
            "date_delete": 0,
            "user_count": len(usergroup.users),
        }
        if call.flag("include_users"):
            group["users"] = list(usergroup.users)
        groups.append(group)
    return {"usergroups": groups}


def list_group_members(state: WorkspaceState, call: ApiCall) -> Json:
    """Return the members of one user group."""
    if state.organization is not None and state.organization.org_wide_install and not call.text("team_id"):
        raise ApiError("missing_argument")
    group = state.workspace.usergroups.get(call.text("usergroup"))
    if group is None or call.text("team_id", state.workspace.team_id) != state.workspace.team_id:
        raise ApiError("no_such_subteam")
    return {"users": list(group.users)}


METHODS = (
    ApiMethod("users.info", get_person, "t4", ("users:read",)),
    ApiMethod("users.list", list_people, "t2", ("users:read",)),
    ApiMethod("usergroups.list", list_user_groups, "t2", ("usergroups:read",)),
    ApiMethod("usergroups.users.list", list_group_members, "t2", ("usergroups:read",)),
)
