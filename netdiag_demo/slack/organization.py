"""Makes the workspace part of an Enterprise organization, as the app sees it in payloads and replies. Pure functions.

The fields follow Slack's reference for `auth.test` and `users.info`, and its pages about apps for whole organizations
(`is_enterprise_install`, `authorizations`, interactions whose `team` is null). They were not recorded from Slack.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field

from netdiag_demo.slack.model import Json


@dataclass(frozen=True, slots=True)
class Organization:
    """The organization of the workspace. `org_wide_install` means that the app is installed for all of its workspaces.

    `teams` has the team that Slack names for a person: another workspace of theirs, or the organization.
    `other_workspace_users` lists people of the organization who are not in this workspace, and `external_users` people
    of other organizations.
    """

    id: str = "E0ACME"
    name: str = "Acme"
    org_wide_install: bool = False
    teams: Mapping[str, str] = field(default_factory=dict)
    other_workspace_users: frozenset[str] = frozenset()
    external_users: frozenset[str] = frozenset()

    def shape_reply(self, method: str, reply: Json) -> Json:
        """Return a Web API reply with the fields of an organization."""
        if method == "auth.test":
            team_fields = {"team_id": self.id, "team": self.name} if self.org_wide_install else {}
            return reply | team_fields | {"enterprise_id": self.id, "is_enterprise_install": self.org_wide_install}
        if method == "users.info" and "user" in reply:
            return reply | {"user": self._shape_person(reply["user"])}
        return reply

    def _shape_person(self, person: Json) -> Json:
        user = person["id"]
        workspace_team_id = person["team_id"]
        team = self.teams.get(user, workspace_team_id)
        if user in self.external_users:
            return person | {"team_id": team, "is_stranger": False}
        teams = [team for team in dict.fromkeys((team, workspace_team_id)) if team.startswith("T")]
        if user in self.other_workspace_users:
            teams.remove(workspace_team_id)
        account = {"id": user, "enterprise_id": self.id, "enterprise_name": self.name, "teams": teams}
        return person | {"team_id": team, "enterprise_user": account | {"is_admin": False, "is_owner": False}}

    def shape_payload(self, kind: str, payload: Json) -> Json:
        """Return a payload of Socket Mode with the fields of an organization."""
        if kind == "slash_commands":
            org_wide_flag = str(self.org_wide_install).lower()
            extra = {"enterprise_id": self.id, "enterprise_name": self.name, "is_enterprise_install": org_wide_flag}
            return payload | extra
        if kind == "interactive":
            team = payload["team"] | {"enterprise_id": self.id, "enterprise_name": self.name}
            user = payload["user"] | {"team_id": self.teams.get(payload["user"]["id"], payload["user"]["team_id"])}
            return payload | {
                "team": None if self.org_wide_install else team,
                "user": user,
                "enterprise": {"id": self.id, "name": self.name},
                "is_enterprise_install": self.org_wide_install,
            }
        (installation,) = payload["authorizations"]
        team_id = None if self.org_wide_install else installation["team_id"]
        installation = installation | {"enterprise_id": self.id, "team_id": team_id}
        event = payload["event"]
        if event.get("user") in self.teams and "team" in event:
            event = event | {"user_team": self.teams[event["user"]]}
        return payload | {
            "enterprise_id": self.id,
            "event": event,
            "authorizations": [installation | {"is_enterprise_install": self.org_wide_install}],
        }
