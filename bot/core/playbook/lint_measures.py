"""Checks and compiles the measures of a playbook."""

from types import MappingProxyType

from bot.core.cel.errors import describe_type
from bot.core.cel.expression import Expression, VariableTypes
from bot.core.playbook.file_format import MeasureSpec, PlaybookSpec
from bot.core.playbook.lint_errors import PlaybookChecker, PlaybookPath
from bot.core.playbook.names import bind_names, compile_expressions
from bot.core.playbook.playbook import MeasureRule

_NUMBERS = ("INT", "DOUBLE", "UINT", "DYN", "NULL")


def check_measures(checker: PlaybookChecker, spec: PlaybookSpec, names: VariableTypes) -> tuple[MeasureRule, ...]:
    checker.require_unique("measure", [measure.id for measure in spec.measures])
    rules = [
        _check_measure(checker, ("measures", number), spec.name, each, names)
        for number, each in enumerate(spec.measures)
    ]
    return tuple(rule for rule in rules if rule)


def _check_measure(
    checker: PlaybookChecker, path: PlaybookPath, playbook: str, spec: MeasureSpec, names: VariableTypes
) -> MeasureRule | None:
    each, item, lets, names = bind_names(checker, path, spec, names)
    where = checker.condition((*path, "where"), spec.where, names)
    scope = compile_expressions(checker, (*path, "scope"), spec.scope, names)
    value = _check_number(checker, (*path, "value"), spec.value, names)
    if spec.limit is None:
        limit = None
    else:
        limit = _check_number(checker, (*path, "limit"), spec.limit, names)
    if item and not spec.scope:
        checker.add_error((*path, "each"), 'add "scope" to identify each item')
    if value is None:
        return None
    return MeasureRule(
        playbook=playbook,
        id=spec.id,
        title=spec.title or spec.id,
        unit=spec.unit,
        each=each,
        item_names=item,
        lets=MappingProxyType(dict(lets)),
        where=where,
        scope=scope,
        value=value,
        limit=limit,
        rate=spec.rate,
        notable=spec.notable,
        at_limit=spec.at_limit,
    )


def _check_number(checker: PlaybookChecker, path: PlaybookPath, source: str, names: VariableTypes) -> Expression | None:
    expression = checker.expression(path, source, names)
    if expression is None:
        return None
    kind = expression.kind.name()
    type_names = kind.replace("<", " ").replace(">", " ").split()
    if not any(type_name in _NUMBERS for type_name in type_names):
        checker.add_error(path, f"must be a number, but is {describe_type(kind)}")
        return None
    return expression
