"""Reads the app manifest: commands, shortcuts, scopes, event subscriptions and tabs."""

from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

import bot


@dataclass(frozen=True, slots=True)
class SlashCommand:
    """A slash command and the texts that completion shows for it."""

    command: str
    description: str = ""
    usage_hint: str = ""


@dataclass(frozen=True, slots=True)
class Shortcut:
    """A global or message shortcut."""

    name: str
    callback_id: str
    kind: str  # "global" or "message"


SCOPES = frozenset(
    {
        "app_mentions:read",
        "channels:history",
        "channels:join",
        "channels:read",
        "chat:write",
        "commands",
        "files:read",
        "files:write",
        "groups:history",
        "groups:read",
        "im:history",
        "im:read",
        "im:write",
        "reactions:read",
        "reactions:write",
        "usergroups:read",
        "users:read",
    }
)
"""The scopes of an app without a manifest."""

EVENTS = frozenset(
    {
        "app_home_opened",
        "app_mention",
        "member_joined_channel",
        "message.channels",
        "message.groups",
        "message.im",
        "reaction_added",
        "reaction_removed",
    }
)
"""The event subscriptions of an app without a manifest."""


@dataclass(frozen=True, slots=True)
class Manifest:
    """The parts of an app manifest that the local Slack uses."""

    name: str = "netdiag"
    description: str = ""
    commands: tuple[SlashCommand, ...] = (
        SlashCommand("/netdiag", "Diagnose a host", "TARGET [playbook] [key=value …]"),
    )
    shortcuts: tuple[Shortcut, ...] = ()
    scopes: frozenset[str] = SCOPES
    events: frozenset[str] = EVENTS
    home_tab: bool = True
    messages_tab: bool = True
    """Whether people and the app can exchange direct messages."""
    messages_read_only: bool = False
    """Whether only the app can write direct messages."""


def parse_manifest(document: Mapping[str, Any]) -> Manifest:
    """Read an app manifest (schema v1 or v2) that was loaded from YAML or JSON."""
    display = document.get("display_information") or {}
    features = document.get("features") or {}
    home = features.get("app_home") or {}
    oauth_config = document.get("oauth_config") or {}
    scopes_by_token = oauth_config.get("scopes") or {}
    scopes = scopes_by_token.get("bot") or ()
    settings = document.get("settings") or {}
    subscriptions = settings.get("event_subscriptions") or {}
    events = subscriptions.get("bot_events") or ()
    return Manifest(
        name=(features.get("bot_user") or {}).get("display_name") or display.get("name") or "app",
        description=display.get("description") or "",
        commands=tuple(
            SlashCommand(item["command"], item.get("description", ""), item.get("usage_hint", ""))
            for item in features.get("slash_commands") or ()
        ),
        shortcuts=tuple(
            Shortcut(item["name"], item["callback_id"], item["type"]) for item in features.get("shortcuts") or ()
        ),
        scopes=frozenset(scopes),
        events=frozenset(events),
        home_tab=bool(home.get("home_tab_enabled", True)),
        messages_tab=bool(home.get("messages_tab_enabled", True)),
        messages_read_only=bool(home.get("messages_tab_read_only_enabled", False)),
    )


_PACKAGE = Path(bot.__file__).parent
MANIFEST_PATHS = tuple(directory / "slack-manifest.yaml" for directory in (_PACKAGE / "_manual", _PACKAGE.parent))
"""Paths of netdiag's own manifest: in an installed package and in a source checkout."""


def load_own_manifest() -> Manifest:
    """Return netdiag's own manifest, or the defaults if there is no file."""
    return next((load_manifest(path) for path in MANIFEST_PATHS if path.is_file()), Manifest())


def load_manifest(path: Path) -> Manifest:
    """Load a manifest from a YAML or JSON file."""
    return parse_manifest(yaml.safe_load(path.read_text("utf-8")))
