"""Builds the list of leads below a diagnosis or a path result. No I/O."""

from collections.abc import Iterator, Sequence

from bot.adapters.slack.views.blocks import (
    Block,
    Element,
    actions_block,
    bold_line,
    bullet_list,
    context_block,
    rich_text_block,
    text_line,
    text_run,
)
from bot.adapters.slack.views.steps import build_command_buttons
from bot.core.report.leads import Lead, describe_unread


def build_lead_blocks(leads: Sequence[Lead], unread: Sequence[str], only_host: str = "") -> Iterator[Block]:
    """`only_host` is the host that the message is about, if there is only one. Its name is not repeated."""
    if leads:
        lines = (_describe_lead(lead, only_host) for lead in leads)
        yield rich_text_block(bold_line("Leads", " (observations, not causes)"), bullet_list(lines))
        yield actions_block(*build_command_buttons([lead.command for lead in leads]))
    if unread:
        yield context_block(describe_unread(unread))


def _describe_lead(lead: Lead, only_host: str) -> Element:
    host = [] if lead.host == only_host else [text_run(f"{lead.host}: ", bold=True)]
    return text_line(*host, text_run(lead.summary))
