"""Holds the current state of the local Slack, shared by the API server, the browser page and tests.

All other data of the workspace is immutable: a change replaces the current `Workspace`.
"""

import asyncio
from collections import deque
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field, replace

from netdiag_demo.slack import json_shapes, model, payloads
from netdiag_demo.slack.background import BackgroundTasks
from netdiag_demo.slack.fault_injection import FaultInjector
from netdiag_demo.slack.ids import IdGenerator
from netdiag_demo.slack.json_shapes import AppIdentity
from netdiag_demo.slack.manifest import Manifest
from netdiag_demo.slack.model import (
    Conversation,
    ConversationKind,
    Json,
    Person,
    StoredFile,
    StoredMessage,
    View,
    Workspace,
    with_entry,
)
from netdiag_demo.slack.organization import Organization
from netdiag_demo.slack.rates import RateLimits
from netdiag_demo.slack.socket_mode import SocketModeServer
from netdiag_demo.slack.tickets import ResponseUrl, TicketStore

SLACKBOT = "USLACKBOT"
RECHECK_SECONDS = 0.05
"""Seconds after which `wait_until` checks its condition again if nothing has changed here."""
UPDATES_MAX = 1_000
"""Updates queued for one page. A page that falls further behind has to reload its state."""


@dataclass(frozen=True, slots=True)
class PageUpdate:
    """An update for browser pages, visible to the members of a channel, to one person, or to everybody."""

    kind: str
    data: Json
    channel: str | None = None
    user: str | None = None


@dataclass(frozen=True, slots=True)
class RecordedCall:
    """A recorded Web API call, for tests."""

    method: str
    args: Mapping[str, object]
    status: int
    reply: Json


@dataclass(frozen=True, slots=True)
class WorkspaceTokens:
    """The tokens of this run: two for the bot, one for the page, one for fault injection. `revoked` refers to `bot`."""

    bot: str
    app: str
    page: str
    admin: str
    revoked: bool = False


@dataclass(frozen=True, slots=True)
class Suggestion:
    """A step that the page suggests: a command to type, or a person to switch to."""

    label: str
    command: str = ""
    person: str = ""


@dataclass
class WorkspaceState:
    """The running workspace. Every change goes through `commit`, which notifies the pages and waiting tests."""

    workspace: Workspace
    app: AppIdentity
    manifest: Manifest
    ids: IdGenerator
    tokens: WorkspaceTokens
    faults: FaultInjector
    rates: RateLimits
    tickets: TicketStore
    socket_mode: SocketModeServer
    background: BackgroundTasks
    organization: Organization | None = None
    calls: deque[RecordedCall] = field(default_factory=lambda: deque(maxlen=2_000))
    uploads: dict[str, StoredFile] = field(default_factory=dict)
    _user_by_queue: dict[asyncio.Queue[PageUpdate], str] = field(default_factory=dict)
    _changed: asyncio.Condition = field(default_factory=asyncio.Condition)
    suggestions: Sequence[Suggestion] = ()

    def commit(self, workspace: Workspace, *updates: PageUpdate) -> None:
        """Replace the current workspace and send the updates to the pages that may see them."""
        self.workspace = workspace
        for update in updates:
            for queue, user in self._user_by_queue.items():
                if self._is_visible(user, update):
                    _enqueue_update(queue, update)
        self.notify_waiters()

    def notify_waiters(self) -> None:
        """Make every waiting `wait_until` check its condition again."""
        self.background.spawn(self._wake_waiters())

    async def _wake_waiters(self) -> None:
        async with self._changed:
            self._changed.notify_all()

    def _is_visible(self, user: str, update: PageUpdate) -> bool:
        if update.user is not None:
            return update.user == user
        return update.channel is None or any(
            conversation.id == update.channel for conversation in self.workspace.visible_channels(user)
        )

    @contextmanager
    def listening(self, user: str) -> Iterator[asyncio.Queue[PageUpdate]]:
        """Provide a queue of updates for this person's page while the `with` block runs."""
        queue: asyncio.Queue[PageUpdate] = asyncio.Queue(UPDATES_MAX)
        self._user_by_queue[queue] = user
        try:
            yield queue
        finally:
            del self._user_by_queue[queue]

    def close_pages(self) -> None:
        """End the event stream of every open page."""
        for queue in self._user_by_queue:
            _enqueue_update(queue, PageUpdate("stop", {}))

    async def wait_until(self, condition: Callable[[], object], seconds: float) -> None:
        """Wait until the condition is true. Raises TimeoutError.

        The condition is checked after every change here, and at short intervals: it may depend on the app's state.
        """
        async with asyncio.timeout(seconds):
            while not condition():
                async with self._changed:
                    with suppress(TimeoutError):
                        async with asyncio.timeout(RECHECK_SECONDS):
                            await self._changed.wait()

    # -- messages ---------------------------------------------------------------------------------------------

    def post(self, message: StoredMessage) -> StoredMessage:
        """Add a message to its channel and show it.

        As on Slack, an ephemeral message in a thread without replies is accepted and never shown.
        """
        replies = (
            stored_message
            for stored_message in self.workspace.messages.get(message.channel, ())
            if stored_message.is_reply
        )
        if message.recipient and message.thread_ts and all(reply.thread_ts != message.thread_ts for reply in replies):
            return message
        workspace = model.add_message(self.workspace, message)
        self.commit(workspace, self._create_update("message", message, workspace))
        self._refresh_parent(message)
        return message

    def edit(self, message: StoredMessage) -> StoredMessage:
        """Replace the message with the same ts."""
        workspace = model.replace_message(self.workspace, message)
        self.commit(workspace, self._create_update("message", message, workspace))
        return message

    def delete(self, message: StoredMessage) -> None:
        """Delete a message."""
        workspace = model.remove_message(self.workspace, message)
        data: Json = {"channel": message.channel, "ts": message.ts, "thread_ts": message.thread_ts}
        self.commit(workspace, PageUpdate("message_deleted", data, channel=message.channel, user=message.recipient))
        self._refresh_parent(message)

    def _refresh_parent(self, message: StoredMessage) -> None:
        if not message.is_reply or message.recipient is not None:
            return
        parent = self.workspace.message(message.channel, message.thread_ts or "")
        if parent is not None:
            self.commit(self.workspace, self._create_update("message", parent, self.workspace))

    def _create_update(self, kind: str, message: StoredMessage, workspace: Workspace) -> PageUpdate:
        data = {"channel": message.channel, "message": json_shapes.message_json(message, workspace, self.app)}
        return PageUpdate(kind, data, channel=message.channel, user=message.recipient)

    def post_notice(self, user: str, channel: str, text: str, thread_ts: str | None = None) -> StoredMessage:
        """Post a Slackbot message that only one person sees."""
        ts = self.ids.ts()
        return self.post(
            StoredMessage(ts=ts, channel=channel, user=SLACKBOT, text=text, thread_ts=thread_ts, recipient=user)
        )

    # -- people and channels ----------------------------------------------------------------------------------

    def person(self, reference: str) -> Person:
        """Return the person with this id or name, ignoring case. Raises LookupError."""
        people = self.workspace.people
        if reference in people:
            return people[reference]
        name = reference.removeprefix("@").casefold()
        for person in people.values():
            if name in (person.name.casefold(), person.real_name.casefold()):
                return person
        known_names = ", ".join(person.name for person in people.values())
        raise LookupError(f"no person {reference!r}; known: {known_names}")

    def channel(self, reference: str) -> Conversation:
        """Return the channel with this id or name, with or without `#`. Raises LookupError."""
        channels = self.workspace.channels
        if reference in channels:
            return channels[reference]
        for channel in channels.values():
            if channel.name and channel.name == reference.removeprefix("#"):
                return channel
        known_names = ", ".join(f"#{channel.name}" for channel in channels.values() if channel.name)
        raise LookupError(f"no channel {reference!r}; known: {known_names}")

    def im(self, user: str) -> Conversation:
        """Return the direct message channel of a person and the bot. It is created if it does not exist yet."""
        id_ = "D" + user[1:]
        if id_ not in self.workspace.channels:
            conversation = Conversation(id_, "", frozenset({user, self.app.user_id}), ConversationKind.IM)
            workspace = replace(self.workspace, channels=with_entry(self.workspace.channels, id_, conversation))
            self.commit(
                workspace, PageUpdate("channel", json_shapes.channel_json(conversation, workspace, self.app), user=user)
            )
        return self.workspace.channels[id_]

    # -- payloads, trigger ids and response URLs --------------------------------------------------------------

    def action_context(self, person: Person) -> payloads.ActionContext:
        """Return the context for the payload of an action by this person."""
        return payloads.ActionContext(self.workspace, self.app, person)

    def create_trigger_id(self, user: str, view: str | None = None) -> str:
        """Create a trigger id for an action of this person."""
        id_ = f"{self.ids.secret(12)}.{self.workspace.team_id}.{self.ids.secret(16)}"
        return self.tickets.add_trigger(id_, user, view)

    def create_response_url(self, kind: str, user: str, channel: str, message: StoredMessage | None = None) -> str:
        """Create a response URL."""
        id_ = self.ids.secret()
        thread = None if message is None else message.thread_ts
        target = None if message is None else message.ts
        ephemeral = message is not None and message.recipient is not None
        self.tickets.hook(ResponseUrl(id_, user, channel, self.ids.now(), thread, target, ephemeral))
        return f"{self.app.origin}/hooks/{kind}/{self.workspace.team_id}/{id_}"

    # -- views ------------------------------------------------------------------------------------------------

    def show_modals(self, user: str, stack: tuple[View, ...]) -> None:
        """Show exactly these modals to the person. The last one is on top."""
        workspace = model.set_modals(self.workspace, user, stack)
        view_payloads = [json_shapes.view_json(view, workspace, self.app) for view in stack]
        self.commit(workspace, PageUpdate("modals", {"stack": view_payloads}, user=user))

    def publish(self, view: View) -> None:
        """Set a person's Home tab."""
        workspace = replace(self.workspace, homes=with_entry(self.workspace.homes, view.user, view))
        self.commit(
            workspace, PageUpdate("home", {"view": json_shapes.view_json(view, workspace, self.app)}, user=view.user)
        )

    # -- events -----------------------------------------------------------------------------------------------

    def emit(self, subscription: str, inner: Json) -> None:
        """Send the app an event if its manifest subscribes to it. Delivery is retried in the background."""
        if subscription not in self.manifest.events:
            return
        payload = payloads.event_callback(
            self.workspace, self.app, inner, event_id=self.ids.id("Ev"), at=self.ids.now()
        )
        self.background.spawn(self.socket_mode.send_event(payload))


def _enqueue_update(queue: asyncio.Queue[PageUpdate], update: PageUpdate) -> None:
    """Queue an update. If the queue is full, replace its contents by a single request to reload the state."""
    if queue.full():
        while not queue.empty():
            queue.get_nowait()
        update = PageUpdate("reload", {})
    queue.put_nowait(update)
