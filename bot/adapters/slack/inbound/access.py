"""Refuses the commands that are for members only. The engine enforces the higher access levels."""

from bot.adapters.slack.language import Access, Command, find_spec
from bot.adapters.slack.outbound.users import SlackDirectory
from bot.adapters.slack.views.answers import short_answer
from bot.adapters.slack.views.blocks import Message
from bot.core.people import Actor


async def refuse_guest(directory: SlackDirectory, command: Command, actor: Actor) -> Message | None:
    """The refusal, or None if the command may go to its handler."""
    if find_spec(command).access is not Access.MEMBER:
        return None
    if reason := (await directory.get_requester(actor.key)).ineligible_reason:
        return short_answer("Only members of the workspace can read that.", f"Your account {reason}.")
    return None
