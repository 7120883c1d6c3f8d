"""Simulates people who write messages, run slash commands and add reactions, with the checks of Slack's client."""

from netdiag_demo.slack import json_shapes, model, payloads, response_urls
from netdiag_demo.slack.api.call import ApiError
from netdiag_demo.slack.compose import compose_message
from netdiag_demo.slack.model import Conversation, ConversationKind, Person, StoredMessage
from netdiag_demo.slack.outcome import Outcome, explain_no_answer
from netdiag_demo.slack.socket_mode import NotAcknowledged
from netdiag_demo.slack.state import PageUpdate, WorkspaceState


async def post_message(
    state: WorkspaceState, person: Person, conversation: Conversation, typed: str, thread_ts: str | None = None
) -> Outcome:
    """Post a message, or run a slash command if the text starts with `/`."""
    if typed.startswith("/"):
        return await run_command(state, person, conversation, typed, thread_ts)
    if person.id not in conversation.members:
        return Outcome(False, f"You are not in #{conversation.name}.")
    accepts_direct_messages = state.manifest.messages_tab and not state.manifest.messages_read_only
    if conversation.kind is ConversationKind.IM and not accepts_direct_messages:
        return Outcome(False, "Sending messages to this app has been turned off.")
    text, rich_text_blocks = compose_message(typed.strip(), state.workspace, state.ids.short_id())
    if not text:
        return Outcome(False, "The message is empty.")
    message = StoredMessage(
        ts=state.ids.ts(),
        channel=conversation.id,
        user=person.id,
        text=text,
        blocks=tuple(rich_text_blocks),
        thread_ts=thread_ts,
        client_msg_id=state.ids.secret(32),
    )
    state.post(message)
    _emit_message_events(state, conversation, message)
    return Outcome(message=message)


def _emit_message_events(state: WorkspaceState, conversation: Conversation, message: StoredMessage) -> None:
    """Send the events of a message. As on Slack, a mention causes a second event in addition to the message's own."""
    mentions_bot = f"<@{state.app.user_id}>" in message.text
    if state.app.user_id not in conversation.members:
        if mentions_bot:
            bot = state.app
            notice = (
                f"You mentioned <@{bot.user_id}>, but they're not in this channel. `/invite @{bot.name}` adds them."
            )
            state.post_notice(message.user, conversation.id, notice, message.thread_ts)
        return
    subscription_by_kind = {
        ConversationKind.PUBLIC: "message.channels",
        ConversationKind.PRIVATE: "message.groups",
        ConversationKind.IM: "message.im",
    }
    state.emit(subscription_by_kind[conversation.kind], payloads.message_event(state.workspace, message, "message"))
    if mentions_bot and conversation.kind is not ConversationKind.IM:
        state.emit("app_mention", payloads.message_event(state.workspace, message, "app_mention"))


async def run_command(
    state: WorkspaceState, person: Person, conversation: Conversation, typed: str, thread_ts: str | None = None
) -> Outcome:
    """Run a slash command. As on Slack, apps' commands do not work in threads."""
    command, _, text = typed.partition(" ")
    refusal = _explain_refusal(state, command, thread_ts)
    if command == "/invite" and thread_ts is None:
        return invite_person(state, person, conversation, text.strip())
    if refusal:
        state.post_notice(person.id, conversation.id, refusal, thread_ts)
        return Outcome(False, refusal)
    response_url = state.create_response_url("commands", person.id, conversation.id)
    payload = payloads.slash_command(
        state.action_context(person),
        conversation,
        command,
        text.strip(),
        response_url=response_url,
        trigger=state.create_trigger_id(person.id),
    )
    try:
        answer = await state.socket_mode.request("slash_commands", payload)
        if answer.get("text") or answer.get("blocks"):
            _, _, url_id = response_url.rpartition("/")
            response_urls.apply_ack_payload(state, state.tickets.response_urls[url_id], answer)
    except NotAcknowledged as error:
        notice = f"`{command}` failed because {explain_no_answer(state, error)}"
        state.post_notice(person.id, conversation.id, notice)
        return Outcome(False, notice)
    except ApiError as error:
        notice = f'`{command}` failed with the error "{error.error}"'
        state.post_notice(person.id, conversation.id, notice)
        return Outcome(False, notice)
    return Outcome()


def _explain_refusal(state: WorkspaceState, command: str, thread_ts: str | None) -> str:
    if command not in {slash_command.command for slash_command in state.manifest.commands}:
        return (
            f"`{command}` is not a valid command. In Slack, all messages that start with the `/` character are "
            "interpreted as commands.\nIf you are trying to send a message and not run a command, try preceding "
            "the `/` with an empty space."
        )
    if thread_ts is not None:
        return f"{command} is not supported in threads. Sorry!"
    return ""


def invite_person(state: WorkspaceState, person: Person, conversation: Conversation, name: str) -> Outcome:
    """Run Slack's own command `/invite @name`, which adds a person or bot to a channel."""
    try:
        invitee = state.person(name)
    except LookupError as error:
        state.post_notice(person.id, conversation.id, str(error))
        return Outcome(False, str(error))
    workspace = model.add_member(state.workspace, conversation.id, invitee.id)
    state.commit(
        workspace,
        PageUpdate(
            "channel",
            json_shapes.channel_json(workspace.channels[conversation.id], workspace, state.app),
            channel=conversation.id,
        ),
    )
    message = state.post(
        StoredMessage(
            state.ids.ts(), conversation.id, invitee.id, f"was added to #{conversation.name} by <@{person.id}>."
        )
    )
    state.emit(
        "member_joined_channel",
        {
            "type": "member_joined_channel",
            "user": invitee.id,
            "channel": conversation.id,
            "channel_type": "C",
            "team": workspace.team_id,
            "inviter": person.id,
            "event_ts": message.ts,
        },
    )
    return Outcome(message=message)


def toggle_reaction(state: WorkspaceState, person: Person, message: StoredMessage, name: str) -> Outcome:
    """Add a reaction to a message, or remove it if this person already added it."""
    had_reacted = any(reaction.name == name and person.id in reaction.users for reaction in message.reactions)
    if had_reacted:
        state.edit(model.remove_reaction(message, name, person.id))
        kind = "reaction_removed"
    else:
        state.edit(model.add_reaction(message, name, person.id))
        kind = "reaction_added"
    state.emit(kind, payloads.reaction_event(kind, person.id, name, message, state.ids.ts()))
    return Outcome()
