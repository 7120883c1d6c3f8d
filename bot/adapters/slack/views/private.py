"""Builds the answer to a private read. It is ephemeral, so it cannot have a file. No I/O."""

from collections.abc import Iterator, Sequence

from bot.adapters.slack.views.blocks import (
    Element,
    Message,
    bold_line,
    context_block,
    fixed_width_text,
    notification_text,
    rich_text_block,
    text_line,
    text_run,
)
from bot.adapters.slack.views.counts import limit_lines
from bot.core.show.private import MASKING_NOTE, Excerpt, PrivateAnswer, PrivateKind
from bot.core.text import escape_line

MAX_LINE_LENGTH = 400
MAX_LOGS = 4
MAX_TAIL_CHARACTERS = 800
"""About one phone screen, for all logs together."""
MIN_TAIL_LINES = 2
MAX_FILES = 20
MAX_CONFIG_CHARACTERS = 6_000
PRIVACY_NOTE = f"Only you can see this, and it is not stored. {MASKING_NOTE}"


def build_private_answer(answer: PrivateAnswer) -> Message:
    fit = _fit_logs if answer.kind is PrivateKind.TAIL else _fit_files
    shown = list(fit(answer.excerpts))
    parts: list[Element] = [bold_line(answer.summarize())]
    for name, lines in shown:
        parts += [text_line(text_run(name, italic=True, max_length=MAX_LINE_LENGTH)), fixed_width_text(lines)]
    footer = list(limit_lines([*answer.unread, *answer.notes]))
    shown_count = sum(len(lines) for _, lines in shown)
    if shown_count < (total := sum(len(excerpt.lines) for excerpt in answer.excerpts)):
        position = "last" if answer.kind is PrivateKind.TAIL else "first"
        footer.append(
            f"Showing the {position} {shown_count} of {total:,} lines. To find others, add a word to search for."
        )
    blocks = (rich_text_block(*parts), context_block(*footer, PRIVACY_NOTE))
    return Message(notification_text(f"{answer.summarize()}."), blocks)


def _fit_logs(excerpts: Sequence[Excerpt]) -> Iterator[tuple[str, list[str]]]:
    logs = excerpts[:MAX_LOGS]
    for log in logs:
        newest_lines = _take_lines(log.lines[::-1], MAX_TAIL_CHARACTERS // len(logs), MIN_TAIL_LINES)
        yield log.name, [f"• {line}" for line in reversed(newest_lines)]  # a phone wraps every line


def _fit_files(excerpts: Sequence[Excerpt]) -> Iterator[tuple[str, list[str]]]:
    free_characters = MAX_CONFIG_CHARACTERS
    for file in excerpts[:MAX_FILES]:
        if lines := _take_lines(file.lines, free_characters, 0):
            yield file.name, lines
        if len(lines) < len(file.lines):
            return
        free_characters -= sum(map(len, lines))


def _take_lines(lines: Sequence[str], characters: int, min_lines: int) -> list[str]:
    taken: list[str] = []
    for line in lines:
        characters -= min(len(line), MAX_LINE_LENGTH)
        if characters < 0 and len(taken) >= min_lines:
            break
        taken.append(escape_line(line, MAX_LINE_LENGTH))
    return taken
