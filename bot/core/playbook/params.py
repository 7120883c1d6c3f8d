"""Converts the parameters of a run to the types that a playbook declares."""

from collections.abc import Iterable, Mapping
from typing import Any

from pydantic import BaseModel, ConfigDict, create_model

from bot.core.durations import parse_seconds
from bot.core.errors import RequestError, suggest_name
from bot.core.playbook.file_format import ParamSpec
from bot.core.playbook.playbook import Playbook

MAX_NAMES = 3
"""The maximum number of playbooks to name in an error."""
TYPES: Mapping[str, type] = {"integer": int, "string": str, "number": float, "boolean": bool, "duration": float}
_BOOLEANS = {"true": True, "yes": True, "on": True, "false": False, "no": False, "off": False}


def parameter_model(params: Mapping[str, ParamSpec]) -> type[BaseModel]:
    fields: dict[str, Any] = {
        name: (TYPES[spec.type] | None if spec.default is None and spec.optional else TYPES[spec.type], ...)
        for name, spec in params.items()
    }
    model: type[BaseModel] = create_model("Params", __config__=ConfigDict(defer_build=True), **fields)
    return model


def convert_parameter(name: str, spec: ParamSpec, raw: object) -> Any:
    """Convert a string or typed value to the parameter's type. Raises RequestError."""
    try:
        return convert_value(spec, raw)
    except RequestError as error:
        raise RequestError(f"{name}: {error}") from None


def convert_value(spec: ParamSpec, raw: object) -> Any:
    value = _parse_value(spec, raw)
    if spec.choices and value not in spec.choices:
        raise RequestError(f'"{value}" is not one of {", ".join(spec.choices)}')
    low = spec.min
    high = spec.max
    if (low is not None and value < low) or (high is not None and value > high):
        span = f"from {low} to {high}" if low is not None and high is not None else ""
        raise RequestError(f"{value} must be {span or (f'at least {low}' if high is None else f'at most {high}')}")
    return value


def _parse_value(spec: ParamSpec, raw: object) -> Any:
    text = str(raw).strip() if not isinstance(raw, bool) else str(raw).lower()
    if spec.type in ("integer", "number"):
        try:
            return TYPES[spec.type](text)
        except ValueError:
            raise RequestError(f'"{text}" is not of type {spec.type}') from None
    if spec.type == "boolean":
        if text.lower() not in _BOOLEANS:
            raise RequestError(f'"{text}" is not true or false')
        return _BOOLEANS[text.lower()]
    return parse_seconds(text) if spec.type == "duration" else text


def bind_parameters(playbook: Playbook, raw: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return a playbook's parameter values, ignoring undeclared names. Raises RequestError."""
    bound: dict[str, Any] = {}
    for name, spec in playbook.params.items():
        if name in raw:
            bound[name] = convert_parameter(name, spec, raw[name])
        elif spec.default is not None:
            bound[name] = convert_parameter(name, spec, spec.default)
        elif spec.optional:
            bound[name] = None
        else:
            raise RequestError(f"{playbook.name} needs {name}=…{f' ({spec.about})' if spec.about else ''}")
    return bound


def check_parameters(playbooks: Iterable[Playbook], raw: Mapping[str, Any]) -> None:
    """Raise RequestError for a parameter that none of the playbooks has, or a value that is not valid."""
    selected = list(playbooks)
    declared = {name for playbook in selected for name in playbook.params}
    for name in raw:
        if name not in declared:
            names = [playbook.name for playbook in selected]
            if len(names) <= MAX_NAMES:
                playbook_names = ", ".join(names)
            else:
                playbook_names = f"any of the {len(names)} playbooks"
            raise RequestError(f'no parameter "{name}" in {playbook_names}{suggest_name(name, declared)}')
    for playbook in selected:
        bind_parameters(playbook, raw)
