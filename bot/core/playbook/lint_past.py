"""Compiles the `past` of a finding."""

from cel_expr_python import cel

from bot.core.cel.expression import Expression, VariableTypes
from bot.core.playbook.file_format import FindingSpec
from bot.core.playbook.lint_faults import PlaybookChecker, PlaybookPath
from bot.core.playbook.lint_words import compile_harm
from bot.core.playbook.names import COUNT
from bot.core.playbook.playbook import PastRule

_NUMBERS = frozenset({"INT", "DOUBLE", "DYN"})


def compile_past(
    checker: PlaybookChecker, at: PlaybookPath, finding: FindingSpec, names: VariableTypes
) -> PastRule | None:
    past, at = finding.past, (*at, "past")
    if past is None:
        return None
    if finding.present_only:
        checker.tell(at, "past contradicts present_only: remove one of them")
    if COUNT in names.types:
        checker.tell(at, f'past defines "{COUNT}": give the item or let value another name')
    count = _compile_number(checker, (*at, "count"), past.count, names)
    traffic = None if past.of is None else _compile_number(checker, (*at, "of"), past.of, names)
    names = names.bind(COUNT, cel.Type.INT)
    when = checker.condition((*at, "when"), past.when, names)
    warning = checker.condition((*at, "warning"), past.warning, names)
    say = checker.template((*at, "say"), past.say, names)
    harm = compile_harm(checker, (*at, "harm"), past.harm, names)
    return PastRule(count, traffic, past.least, past.share, when, warning, say, harm) if count else None


def _compile_number(checker: PlaybookChecker, at: PlaybookPath, source: str, names: VariableTypes) -> Expression | None:
    number = checker.expression(at, source, names)
    if number and names.schema.checks and number.kind.name() not in _NUMBERS:
        checker.tell(at, "must be a number")
    return number
