"""A local Slack for demos and tests: Web API, Socket Mode and a browser page on 127.0.0.1.

async with await LocalSlack.start() as slack:
    print(slack.url)                      # open it and act as Alice, Bob, Carol or a guest
    client = AsyncWebClient(token=slack.bot_token, base_url=slack.api_url)
    await slack.command("alice", "#netops", "/netdiag node-3")
"""

from netdiag_demo.slack.local import LocalSlack
from netdiag_demo.slack.manifest import Manifest, SlashCommand
from netdiag_demo.slack.model import Conversation, ConversationKind, Person, StoredMessage, UserGroup, View
from netdiag_demo.slack.outcome import Outcome
from netdiag_demo.slack.seed import PEOPLE, default_channels
from netdiag_demo.slack.socket_mode import DeliveryTiming

__all__ = [
    "PEOPLE",
    "Conversation",
    "ConversationKind",
    "DeliveryTiming",
    "LocalSlack",
    "Manifest",
    "Outcome",
    "Person",
    "SlashCommand",
    "StoredMessage",
    "UserGroup",
    "View",
    "default_channels",
]
