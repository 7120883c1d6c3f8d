"""Web API methods that list people and user groups."""

from netdiag_demo.slack import json_shapes
from netdiag_demo.slack.api.call import ApiCall, ApiError, ApiMethod, paginate
from netdiag_demo.slack.model import Json
from netdiag_demo.slack.state import WorkspaceState


def get_person(desk: WorkspaceState, call: ApiCall) -> Json:
    """Return one person."""
    found = desk.world.people.get(call.text("user"))
    if found is None:
        raise ApiError("user_not_found")
    return {"user": json_shapes.person_json(found, desk.world.team_id)}


def list_people(desk: WorkspaceState, call: ApiCall) -> Json:
    """Return all people, including the bot."""
    members, cursor = paginate(list(desk.world.people.values()), call, 1_000)
    return {
        "members": [json_shapes.person_json(one, desk.world.team_id) for one in members],
        "cache_ts": int(desk.mint.now()),
        "response_metadata": {"next_cursor": cursor},
    }


def list_user_groups(desk: WorkspaceState, call: ApiCall) -> Json:
    """Return the user groups, with their members if `include_users` is set."""
    shown = []
    for one in desk.world.usergroups.values():
        group: Json = {
            "id": one.id,
            "team_id": desk.world.team_id,
            "is_usergroup": True,
            "name": one.name,
            "handle": one.handle,
            "description": "",
            "is_external": False,
            "date_create": 0,
            "date_update": 0,
            "date_delete": 0,
            "user_count": len(one.users),
        }
        shown.append(group | {"users": list(one.users)} if call.flag("include_users") else group)
    return {"usergroups": shown}


def list_group_members(desk: WorkspaceState, call: ApiCall) -> Json:
    """Return the members of one user group."""
    if desk.organisation is not None and desk.organisation.everywhere and not call.text("team_id"):
        raise ApiError("missing_argument")
    found = desk.world.usergroups.get(call.text("usergroup"))
    if found is None or call.text("team_id", desk.world.team_id) != desk.world.team_id:
        raise ApiError("no_such_subteam")
    return {"users": list(found.users)}


METHODS = (
    ApiMethod("users.info", get_person, "t4", ("users:read",)),
    ApiMethod("users.list", list_people, "t2", ("users:read",)),
    ApiMethod("usergroups.list", list_user_groups, "t2", ("usergroups:read",)),
    ApiMethod("usergroups.users.list", list_group_members, "t2", ("usergroups:read",)),
)
