"""Simulates people who write messages, run slash commands and add reactions, with the checks of Slack's client."""

from netdiag_demo.slack import json_shapes, model, payloads, response_urls
from netdiag_demo.slack.api.call import ApiError
from netdiag_demo.slack.compose import compose_message
from netdiag_demo.slack.model import Conversation, ConversationKind, Person, StoredMessage
from netdiag_demo.slack.outcome import Outcome, explain_no_answer
from netdiag_demo.slack.socket_mode import NotAcknowledged
from netdiag_demo.slack.state import PageUpdate, WorkspaceState


async def post_message(
    desk: WorkspaceState, who: Person, where: Conversation, typed: str, thread_ts: str | None = None
) -> Outcome:
    """Post a message, or run a slash command if the text starts with `/`."""
    if typed.startswith("/"):
        return await run_command(desk, who, where, typed, thread_ts)
    if who.id not in where.members:
        return Outcome(False, f"You are not in #{where.name}.")
    if where.kind is ConversationKind.IM and (desk.manifest.messages_read_only or not desk.manifest.messages_tab):
        return Outcome(False, "Sending messages to this app has been turned off.")
    text, rich = compose_message(typed.strip(), desk.world, desk.mint.short())
    if not text:
        return Outcome(False, "The message is empty.")
    message = StoredMessage(
        ts=desk.mint.ts(),
        channel=where.id,
        user=who.id,
        text=text,
        blocks=tuple(rich),
        thread_ts=thread_ts,
        client_msg_id=desk.mint.secret(32),
    )
    desk.post(message)
    _emit_message_events(desk, where, message)
    return Outcome(message=message)


def _emit_message_events(state: WorkspaceState, where: Conversation, message: StoredMessage) -> None:
    """Send the events of a message. As on Slack, a mention causes a second event in addition to the message's own."""
    mentioned = f"<@{state.app.user_id}>" in message.text
    if state.app.user_id not in where.members:
        if mentioned:
            bot = state.app
            said = f"You mentioned <@{bot.user_id}>, but they're not in this channel. `/invite @{bot.name}` adds them."
            state.notice(message.user, where.id, said, message.thread_ts)
        return
    family = {
        ConversationKind.PUBLIC: "message.channels",
        ConversationKind.PRIVATE: "message.groups",
        ConversationKind.IM: "message.im",
    }
    state.emit(family[where.kind], payloads.message_event(state.world, message, "message"))
    if mentioned and where.kind is not ConversationKind.IM:
        state.emit("app_mention", payloads.message_event(state.world, message, "app_mention"))


async def run_command(
    desk: WorkspaceState, who: Person, where: Conversation, typed: str, thread_ts: str | None = None
) -> Outcome:
    """Run a slash command. As on Slack, apps' commands do not work in threads."""
    word, _, text = typed.partition(" ")
    refusal = _explain_refusal(desk, word, thread_ts)
    if word == "/invite" and thread_ts is None:
        return invite_person(desk, who, where, text.strip())
    if refusal:
        desk.notice(who.id, where.id, refusal, thread_ts)
        return Outcome(False, refusal)
    hook = desk.hook("commands", who.id, where.id)
    payload = payloads.slash_command(
        desk.scene(who), where, word, text.strip(), hook=hook, trigger=desk.trigger(who.id)
    )
    try:
        answer = await desk.link.ask("slash_commands", payload)
        if answer.get("text") or answer.get("blocks"):
            response_urls.apply_ack_payload(desk, desk.passes.hooks[hook.rpartition("/")[2]], answer)
    except NotAcknowledged as error:
        said = f"`{word}` failed because {explain_no_answer(desk, error)}"
        desk.notice(who.id, where.id, said)
        return Outcome(False, said)
    except ApiError as error:
        said = f'`{word}` failed with the error "{error.error}"'
        desk.notice(who.id, where.id, said)
        return Outcome(False, said)
    return Outcome()


def _explain_refusal(state: WorkspaceState, word: str, thread_ts: str | None) -> str:
    if word not in {one.command for one in state.manifest.commands}:
        return (
            f"`{word}` is not a valid command. In Slack, all messages that start with the `/` character are "
            "interpreted as commands.\nIf you are trying to send a message and not run a command, try preceding "
            "the `/` with an empty space."
        )
    return f"{word} is not supported in threads. Sorry!" if thread_ts is not None else ""


def invite_person(desk: WorkspaceState, who: Person, where: Conversation, whom: str) -> Outcome:
    """Run Slack's own command `/invite @name`, which adds a person or bot to a channel."""
    try:
        guest = desk.person(whom)
    except LookupError as error:
        desk.notice(who.id, where.id, str(error))
        return Outcome(False, str(error))
    world = model.add_member(desk.world, where.id, guest.id)
    desk.put(
        world,
        PageUpdate("channel", json_shapes.channel_json(world.channels[where.id], world, desk.app), channel=where.id),
    )
    message = desk.post(
        StoredMessage(desk.mint.ts(), where.id, guest.id, f"was added to #{where.name} by <@{who.id}>.")
    )
    desk.emit(
        "member_joined_channel",
        {
            "type": "member_joined_channel",
            "user": guest.id,
            "channel": where.id,
            "channel_type": "C",
            "team": world.team_id,
            "inviter": who.id,
            "event_ts": message.ts,
        },
    )
    return Outcome(message=message)


def toggle_reaction(desk: WorkspaceState, who: Person, message: StoredMessage, name: str) -> Outcome:
    """Add a reaction to a message, or remove it if this person already added it."""
    had = any(one.name == name and who.id in one.users for one in message.reactions)
    desk.edit((model.remove_reaction if had else model.add_reaction)(message, name, who.id))
    kind = "reaction_removed" if had else "reaction_added"
    desk.emit(kind, payloads.reaction_event(kind, who.id, name, message, desk.mint.ts()))
    return Outcome()
