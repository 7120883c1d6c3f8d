"""Checks the actions that a finding offers: the action must exist and accept the parameters."""

import json
from collections.abc import Mapping
from types import MappingProxyType
from typing import Annotated, Any

from pydantic import TypeAdapter, ValidationError
from pydantic.fields import FieldInfo

from bot.core.cel.errors import describe_type
from bot.core.cel.expression import VariableTypes
from bot.core.errors import suggest_name
from bot.core.playbook.file_format import OfferSpec
from bot.core.playbook.lint_errors import PlaybookChecker, PlaybookPath
from bot.core.playbook.playbook import OfferRule
from bot.core.playbook.template import Template
from bot.core.playbook.validation_messages import describe_validation_error


def check_offer(checker: PlaybookChecker, offer_path: PlaybookPath, spec: OfferSpec, names: VariableTypes) -> OfferRule:
    action = checker.actions.get(spec.action)
    if action is None:
        checker.add_error(
            (*offer_path, "action"), f'unknown action "{spec.action}"{suggest_name(spec.action, checker.actions)}'
        )
    if spec.expected and offer_path[-1] != "then":
        checker.add_error((*offer_path, "expected"), "applies only to a follow-up step: move it under `then`")
    if spec.together and offer_path[-1] != "then":
        message = "applies only to a follow-up step: move it under `then`"
        checker.add_error((*offer_path, "together"), message)
    if "on_failure" in spec.model_fields_set and spec.together:
        message = "applies to all steps of an approval: move it to the first step"
        checker.add_error((*offer_path, "on_failure"), message)
    elif "on_failure" in spec.model_fields_set and not (spec.then and spec.then.together):
        message = "applies only to steps that share an approval: add `together: true` under `then`, or remove it"
        checker.add_error((*offer_path, "on_failure"), message)
    fields: Mapping[str, FieldInfo] = action.params.model_fields if action else {}
    params: dict[str, object] = {}
    for key, value in spec.with_.items():
        path = (*offer_path, "with", key)
        params[key] = _compile_parameter(checker, path, value, names)
        if action and key not in fields and not action.params.takes_any_key():
            checker.add_error(path, f'{spec.action} has no parameter "{key}"{suggest_name(key, fields)}')
        elif key in fields and (params[key] or not value):  # a template with errors is empty
            _check_parameter_type(checker, path, params[key], fields[key])
    for key, field_info in fields.items():
        if field_info.is_required() and key not in spec.with_:
            checker.add_error((*offer_path, "with"), f'{spec.action} needs the parameter "{key}"')
    if action and (validate := action.validate_offer or action.validate_params):
        literal_params = {
            key: value for key, value in params.items() if isinstance(value, str | int | float) and value != ""
        }
        for key, reason in validate(literal_params).items():
            checker.add_nonfatal_error((*offer_path, "with", key), reason)
    return OfferRule(
        action=spec.action,
        params=MappingProxyType(params),
        when=checker.condition((*offer_path, "when"), spec.when, names),
        message=checker.template((*offer_path, "say"), spec.say, names),
        then=check_offer(checker, (*offer_path, "then"), spec.then, names) if spec.then else None,
        expected=spec.expected or spec.together,
        together=spec.together,
        keep_on_failure=spec.on_failure == "keep",
    )


def _compile_parameter(checker: PlaybookChecker, path: PlaybookPath, value: Any, names: VariableTypes) -> object:
    if isinstance(value, list):
        return [_compile_parameter(checker, (*path, index), item, names) for index, item in enumerate(value)]
    if isinstance(value, str):
        template = checker.template(path, value, names)
        is_literal = all(isinstance(part, str) for part in template.parts)
        return "".join(str(part) for part in template.parts) if is_literal else template
    return value


_CEL_TYPES_BY_PYTHON_TYPE: tuple[tuple[type, tuple[str, ...]], ...] = (
    (bool, ("BOOL",)),
    (int, ("INT",)),
    (float, ("DOUBLE", "INT")),
    (str, ("STRING",)),
    (list, ("LIST",)),
    (tuple, ("LIST",)),
)


def _check_parameter_type(checker: PlaybookChecker, path: PlaybookPath, value: object, field_info: FieldInfo) -> None:
    if isinstance(value, Template):
        if value.single_expression:
            kind = value.single_expression.kind.name().partition("<")[0]
        else:
            kind = "STRING"
        accepted_kinds = next(
            (kinds for python_type, kinds in _CEL_TYPES_BY_PYTHON_TYPE if field_info.annotation is python_type), ()
        )
        if accepted_kinds and kind not in (*accepted_kinds, "DYN"):
            checker.add_error(path, f"must be {describe_type(accepted_kinds[0])}, but is {describe_type(kind)}")
    elif not (isinstance(value, list) and any(isinstance(item, Template) for item in value)):
        annotation: Any = field_info.annotation
        if field_info.metadata:
            annotation = Annotated[(field_info.annotation, *field_info.metadata)]
        try:
            TypeAdapter(annotation).validate_json(json.dumps(value), strict=True)
        except ValidationError as error:
            checker.add_error(path, describe_validation_error(error.errors()[0]))
