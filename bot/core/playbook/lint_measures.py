"""Checks and compiles the measures of a playbook."""

from types import MappingProxyType

from bot.core.cel.errors import describe_type
from bot.core.cel.expression import Expression, VariableTypes
from bot.core.playbook.file_format import MeasureSpec, PlaybookSpec
from bot.core.playbook.lint_errors import PlaybookChecker, PlaybookPath
from bot.core.playbook.names import bind_names, compile_expressions
from bot.core.playbook.playbook import MeasureRule

_NUMERIC_TYPES = ("INT", "DOUBLE", "UINT", "DYN", "NULL")


def check_measures(checker: PlaybookChecker, spec: PlaybookSpec, names: VariableTypes) -> tuple[MeasureRule, ...]:
    checker.require_unique("measure", [measure.id for measure in spec.measures])
    compiled_measures = [
        _compile_measure(checker, ("measures", number), spec.name, measure, names)
        for number, measure in enumerate(spec.measures)
    ]
    return tuple(compiled_measure for compiled_measure in compiled_measures if compiled_measure)


def _compile_measure(
    checker: PlaybookChecker, path: PlaybookPath, playbook: str, spec: MeasureSpec, variable_types: VariableTypes
) -> MeasureRule | None:
    each, item_names, lets, variable_types = bind_names(checker, path, spec, variable_types)
    where = checker.condition((*path, "where"), spec.where, variable_types)
    scope = compile_expressions(checker, (*path, "scope"), spec.scope, variable_types)
    value_expression = _compile_number(checker, (*path, "value"), spec.value, variable_types)
    if spec.limit is None:
        limit_expression = None
    else:
        limit_expression = _compile_number(checker, (*path, "limit"), spec.limit, variable_types)
    if item_names and not spec.scope:
        checker.add_error((*path, "each"), 'add "scope" to identify each item')
    if value_expression is None:
        return None
    return MeasureRule(
        playbook=playbook,
        id=spec.id,
        title=spec.title or spec.id,
        unit=spec.unit,
        each=each,
        item_names=item_names,
        lets=MappingProxyType(dict(lets)),
        where=where,
        scope=scope,
        value=value_expression,
        limit=limit_expression,
        rate=spec.rate,
        notable=spec.notable,
        at_limit=spec.at_limit,
        on_request=spec.on_request,
    )


def _compile_number(
    checker: PlaybookChecker, path: PlaybookPath, source: str, variable_types: VariableTypes
) -> Expression | None:
    expression = checker.expression(path, source, variable_types)
    if expression is None:
        return None
    kind = expression.kind.name()
    type_names = kind.replace("<", " ").replace(">", " ").split()
    if not any(type_name in _NUMERIC_TYPES for type_name in type_names):
        checker.add_error(path, f"must be a number, but is {describe_type(kind)}")
        return None
    return expression
