"""Builds whole messages from the same views that the bot calls when it posts them."""

from bot.adapters.slack.views.blocks import Message
from bot.adapters.slack.views.digest import digest_footer, digest_verdict, split_digest
from bot.adapters.slack.views.report import build_run_footer
from bot.adapters.slack.views.verdict import verdict_message
from bot.core.report.report import Report
from bot.core.report.verdict import build_verdict
from bot.core.sweep.digest import Digest
from bot.core.sweep.sweep import Sweep


def report_message(report: Report, rerun_command: str = "") -> Message:
    verdict = build_verdict(report)
    return verdict_message(verdict, build_run_footer(verdict, report.run, rerun_command or report.target))


def digest_messages(sweep: Sweep, digest: Digest, key: str) -> tuple[Message, ...]:
    verdict, later_events = digest_verdict(sweep, digest)
    return split_digest(verdict_message(verdict, digest_footer(sweep, digest, key), later_events))
