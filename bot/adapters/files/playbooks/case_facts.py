"""Builds the facts of a test case. Omitted fields are empty."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from types import UnionType
from typing import Any, get_args, get_origin

from pydantic import BaseModel, ValidationError

from bot.core.errors import ConfigError
from bot.core.playbook.validation_messages import describe_validation_error
from bot.core.visit.probe import SAMPLES, Facts, Probe, Sampling, Unknown
from bot.core.visit.snapshot import ProbeOutcome


def build_outcome(file: Path, probe: Probe[Any], value: Any) -> ProbeOutcome:
    if isinstance(value, dict) and set(value) == {"unknown"}:
        return Unknown(str(value["unknown"]))
    if isinstance(value, list):
        samples = value
    else:
        samples = [value] * (SAMPLES if probe.sampling is Sampling.MOMENTARY else 1)
    try:
        return tuple(build_facts(probe.facts, sample) for sample in samples)
    except ValidationError as error:
        detail = error.errors()[0]
        field_path = ".".join(str(part) for part in ("facts", probe.name, *detail["loc"]))
        raise ConfigError(f"{file}: {field_path}: {describe_validation_error(detail)}") from None


def build_facts(model: type[Facts], value: Any) -> Facts:
    """Build the facts of one sample. Raises ValidationError."""
    return model.model_validate(_fill_missing_fields(model, value))


def _fill_missing_fields(hint: Any, value: Any) -> Any:
    if isinstance(hint, type) and issubclass(hint, BaseModel) and isinstance(value, dict):
        provided_fields = {
            name: _fill_missing_fields(_unwrap_optional_list(field.annotation), value[name])
            for name, field in hint.model_fields.items()
            if name in value
        }
        empty_fields = {
            name: _get_empty_value(_unwrap_optional_list(field.annotation))
            for name, field in hint.model_fields.items()
            if name not in value and (field.is_required() or field.default is None)
        }
        return {**value, **empty_fields, **provided_fields}
    arguments = get_args(hint)
    if isinstance(value, list) and arguments:
        return [_fill_missing_fields(arguments[0], item) for item in value]
    if isinstance(value, dict) and len(arguments) == 2:  # noqa: PLR2004 - key and value
        return {key: _fill_missing_fields(arguments[1], item) for key, item in value.items()}
    return value


def _unwrap_optional_list(hint: Any) -> Any:
    """Reduce `list[X] | None` to `list[X]`: null only means that an older probe did not report the field."""
    first_option = get_args(hint)[0] if get_origin(hint) is UnionType else None
    return first_option if get_origin(first_option) is list else hint


def _get_empty_value(hint: Any) -> Any:
    if hint in (bool, int, float, str):
        return hint()
    origin = get_origin(hint)
    if isinstance(origin, type) and issubclass(origin, Mapping):
        return {}
    if isinstance(origin, type) and issubclass(origin, Sequence):
        return []
    return None
