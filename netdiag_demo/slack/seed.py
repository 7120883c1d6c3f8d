"""Defines the initial people, channels and groups of the local Slack."""

from collections.abc import Iterable, Sequence

from netdiag_demo.slack.json_shapes import AppIdentity
from netdiag_demo.slack.model import Conversation, Person, UserGroup, Workspace

TEAM = "T0LOCAL"
APP_ID = "A0NETDIAG"
BOT_ID = "B0NETDIAG"
BOT_USER = "U0NETDIAG"

PEOPLE = (
    Person("U0ALICE", "alice", "Alice Moreau", is_admin=True),
    Person("U0BOB", "bob", "Bob Okafor"),
    Person("U0CAROL", "carol", "Carol Lindqvist"),
    Person("U0DAVE", "dave", "Dave Rossi", is_restricted=True),
)
"""Dave is a guest. The example policy uses the same ids."""


def default_channels(people: Iterable[Person]) -> tuple[Conversation, ...]:
    """Return #netops (everybody), #general (no guests, no bot) and #netdiag-audit (no guests, with the bot)."""
    everybody = frozenset(person.id for person in people)
    members = frozenset(person.id for person in people if not person.is_restricted)
    return (
        Conversation("C0NETOPS", "netops", everybody | {BOT_USER}, topic="Network operations, on call"),
        Conversation("C0GENERAL", "general", members, topic="Company-wide announcements"),
        Conversation("C0AUDIT", "netdiag-audit", members | {BOT_USER}, topic="Heads of the audit log"),
    )


def create_workspace(
    people: Sequence[Person], channels: Sequence[Conversation], groups: Sequence[UserGroup], app: AppIdentity
) -> Workspace:
    """Return the initial workspace: these people, channels and groups, and the bot."""
    bot = Person(BOT_USER, app.name, app.name, is_bot=True)
    return Workspace(
        team_id=TEAM,
        team_name="Acme Networks",
        domain="acme-networks",
        people={person.id: person for person in (*people, bot)},
        channels={channel.id: channel for channel in channels},
        usergroups={group.id: group for group in groups},
    )
