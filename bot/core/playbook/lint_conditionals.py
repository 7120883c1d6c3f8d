"""Finds texts that choose their wording with a conditional expression, and suggests alternatives."""

from collections.abc import Iterator

from bot.core.playbook.file_format import EvidenceSpec, FindingSpec, PlaybookSpec, TextSource
from bot.core.playbook.lint_errors import PlaybookError, PlaybookPath
from bot.core.playbook.template import find_unnested, split_template

_TEXT_ADVICE = "has a conditional; alternatives are easier to read: `[{when: CONDITION, text: …}, {text: …}]`"
_COMMAND_ADVICE = "has a conditional; write one item for each command, with its own `when`"


def find_conditional_texts(spec: PlaybookSpec) -> Iterator[PlaybookError]:
    for number, finding in enumerate(spec.findings):
        for path, template in list_templates(finding):
            if any(is_code and has_conditional(text) for text, is_code in split_template(template)):
                advice = _COMMAND_ADVICE if path[-1] in ("run", "command") else _TEXT_ADVICE
                yield PlaybookError(("findings", number, *path), advice)


def has_conditional(expression: str) -> bool:
    return find_unnested(expression, "?", opening="", closing="") is not None


def list_templates(finding: FindingSpec) -> Iterator[tuple[PlaybookPath, str]]:
    """Every template that a person may read, with its path in the finding."""
    for path, source in _list_texts(finding):
        if isinstance(source, str):
            yield path, source
        else:
            yield from (((*path, number, "text"), alternative.text) for number, alternative in enumerate(source))


def _list_texts(finding: FindingSpec) -> Iterator[tuple[PlaybookPath, TextSource]]:
    for key in ("summary", "impact", "resolved", "cause", "explanation"):
        yield (key,), getattr(finding, key)
    if finding.past:
        yield ("past", "summary"), finding.past.summary
        yield ("past", "impact"), finding.past.impact
    for key, item in finding.evidence_.items():
        if isinstance(item, EvidenceSpec):
            yield ("evidence", key, "text"), item.text
    for number, command in enumerate(finding.inspect):
        yield ("inspect", number, "run"), command.run
    for number, manual_step in enumerate(finding.manual_steps):
        for key in ("text", "on", "run", "command"):
            yield ("manual_steps", number, key), getattr(manual_step, key)
    for number, fix in enumerate(finding.fixes):
        yield from ((("fixes", number, "steps", index, "notes"), step.notes) for index, step in enumerate(fix.steps))
