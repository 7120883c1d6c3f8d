"""Finds what a thread is about: its hosts, so that a command there needs no target, and its evidence."""

from contextlib import suppress

from bot.adapters.slack.language import ThreadSubject
from bot.adapters.slack.outbound.reply_to import RequestOrigin
from bot.adapters.slack.receipts import ParentMessage, RunThread, read_evidence
from bot.adapters.slack.views.answers import Catalog, clarification_message
from bot.adapters.slack.views.blocks import Message, actions_block
from bot.adapters.slack.views.evidence import host_messages
from bot.adapters.slack.views.outcome import read_verdict
from bot.adapters.slack.views.report import SHOW_EVIDENCE, run_button
from bot.core.report.order import sort_worst_first
from bot.engine.ports import value_kinds
from bot.engine.ports.store import StorePort, StoreUnavailable

MAX_BLOCKS = 50
"""Slack's limit for one message."""


async def find_subject(store: StorePort, catalog: Catalog, channel: str, thread: str) -> ThreadSubject:
    """The subject of the thread's first run: a command, a digest, an alert or a change. Empty if there is none."""
    with suppress(StoreUnavailable):  # the command then has to name its target
        if thread and (first_run := await store.get_value(value_kinds.SLACK_THREAD_RUN, f"{channel}:{thread}")):
            run_thread = await RunThread.read(store, first_run["run"]) or RunThread(channel, thread)
            target, _, _ = run_thread.target.partition("/")
            if not target:
                hosts = await _list_hosts(store, first_run["run"])
                target = ",".join(dict.fromkeys(hosts))
            return ThreadSubject(target, run_thread.command or target, target if target in catalog.hosts else "")
    return ThreadSubject()


async def answer_with_evidence(store: StorePort, origin: RequestOrigin, docs_url: str) -> Message:
    """The evidence of the thread's worst host. A mention cannot open the modal with the rest, so a button does."""
    first_run = await store.get_value(value_kinds.SLACK_THREAD_RUN, f"{origin.channel}:{origin.thread}")
    report = await read_evidence(store, first_run["run"]) if first_run else None
    if report is None or not report.hosts:
        return clarification_message("No evidence is stored for this thread.", (), [["Diagnose", "diagnose"]])
    message, *other_messages = host_messages(sort_worst_first(report.hosts)[0], report, docs_url)
    if not other_messages and len(report.hosts) == 1:
        return message
    button = actions_block(run_button(SHOW_EVIDENCE, "All evidence", report.run))
    return Message(message.text, (*message.blocks[: MAX_BLOCKS - 1], button))


async def _list_hosts(store: StorePort, run: str) -> list[str]:
    parent = await ParentMessage.read(store, run)
    if parent and (causes := read_verdict(parent).causes):
        return [host for cause in causes for host in cause.hosts]
    if report := await read_evidence(store, run):
        return [host.host for host in report.hosts]
    return [record.change.host for record in await store.list() if record.run == run]
