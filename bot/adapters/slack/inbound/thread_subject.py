"""Finds what a thread is about: its hosts, so that a command there needs no target, and its evidence."""

from contextlib import suppress

from bot.adapters.slack.outbound.reply_to import RequestOrigin
from bot.adapters.slack.receipts import ParentMessage, RunThread, recall_evidence
from bot.adapters.slack.typed_names import ThreadSubject
from bot.adapters.slack.views.answers import Catalog, ask_back
from bot.adapters.slack.views.blocks import Message, actions_block
from bot.adapters.slack.views.evidence import host_messages
from bot.adapters.slack.views.outcome import read_verdict
from bot.adapters.slack.views.report import SHOW_EVIDENCE, run_button
from bot.core.report.order import sort_worst_first
from bot.engine.ports import value_kinds
from bot.engine.ports.store import Journal, JournalDown

MAX_BLOCKS = 50
"""Slack's limit for one message."""


async def find_subject(journal: Journal, catalog: Catalog, channel: str, thread: str) -> ThreadSubject:
    """The subject of the thread's first run: a command, a digest, an alert or a change. Empty if there is none."""
    with suppress(JournalDown):  # the command then has to name its target
        if thread and (first := await journal.recall(value_kinds.SLACK_THREAD_RUN, f"{channel}:{thread}")):
            typed = await RunThread.of(journal, first["run"]) or RunThread(channel, thread)
            target = typed.target.partition("/")[0] or ",".join(dict.fromkeys(await _list_hosts(journal, first["run"])))
            return ThreadSubject(target, typed.command or target, target if target in catalog.hosts else "")
    return ThreadSubject()


async def answer_with_evidence(journal: Journal, where: RequestOrigin, pages: str) -> Message:
    """The evidence of the thread's worst host. A mention cannot open the modal with the rest, so a button does."""
    first = await journal.recall(value_kinds.SLACK_THREAD_RUN, f"{where.channel}:{where.thread}")
    report = await recall_evidence(journal, first["run"]) if first else None
    if report is None or not report.hosts:
        return ask_back("No evidence is stored for this thread.", (), [["Diagnose", "diagnose"]])
    message, *more = host_messages(sort_worst_first(report.hosts)[0], report, pages)
    if not more and len(report.hosts) == 1:
        return message
    button = actions_block(run_button(SHOW_EVIDENCE, "All evidence", report.run))
    return Message(message.text, (*message.blocks[: MAX_BLOCKS - 1], button))


async def _list_hosts(journal: Journal, run: str) -> list[str]:
    parent = await ParentMessage.of(journal, run)
    if parent and (causes := read_verdict(parent).causes):
        return [host for cause in causes for host in cause.hosts]
    if report := await recall_evidence(journal, run):
        return [host.host for host in report.hosts]
    return [record.change.host for record in await journal.list() if record.run == run]
