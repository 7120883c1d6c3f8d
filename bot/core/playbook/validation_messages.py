"""Turns pydantic validation errors into messages that say how to fix the value."""

import json
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from pydantic_core import ErrorDetails

from bot.core.errors import closest_name, format_valid_names
from bot.core.playbook.file_format import CONFIRM, NAME

_PATTERNS: Mapping[str, str] = {
    NAME: 'must be lowercase words with hyphens, such as "queue-long"',
    CONFIRM: 'must be "N of M", such as 2 of 3',
}
_MESSAGES: Mapping[str, str] = {
    "string_type": "must be a string",
    **dict.fromkeys(("int_type", "int_parsing", "int_from_float"), "must be an integer"),
    **dict.fromkeys(("float_type", "float_parsing"), "must be a number"),
    **dict.fromkeys(("bool_type", "bool_parsing"), "must be true or false"),
    **dict.fromkeys(("tuple_type", "list_type"), "must be a list"),
    **dict.fromkeys(("dict_type", "model_type", "model_attributes_type"), "must be a mapping"),
    "greater_than": "must be more than {gt}",
    "greater_than_equal": "must be at least {ge}",
    "less_than": "must be less than {lt}",
    "less_than_equal": "must be at most {le}",
    "string_too_short": "must have at least {min_length} characters",
    "string_too_long": "must have at most {max_length} characters",
    "too_long": "must have at most {max_length} items",
}
SHAPE_ERRORS = frozenset({"dict_type", "model_type", "model_attributes_type", "tuple_type", "list_type"})
"""Errors about a value's shape. A union reports one for each alternative."""
CHOICE_ERRORS = frozenset({"enum", "literal_error"})

_KEY_SYNONYMS: Mapping[str, tuple[str, ...]] = {
    "when": ("if", "expr", "expression", "condition", "check", "test", "rule", "query"),
    "say": ("message", "msg", "text", "summary", "description"),
    "about": ("description", "summary", "question"),
    "because": ("reason", "cause", "why", "details"),
    "severity": ("level", "priority"),
    "id": ("name", "alert", "key"),
    "offer": ("action", "actions", "fix", "fixes", "remediation", "remedy"),
    "with": ("params", "parameters", "args", "values"),
    "each": ("for", "foreach", "for_each", "loop", "items"),
    "as": ("item", "var", "loop_var"),
    "let": ("vars", "variables", "define", "set"),
    "sources": ("links", "references", "url", "runbook"),
    "findings": ("checks", "rules", "alerts", "tests"),
    "probes": ("facts", "inputs", "collect", "data"),
    "facts": ("given", "input", "data"),
    "status": ("severity", "state"),
    "expect": ("expected", "then", "result"),
}


def suggest_key(key: str, valid: Iterable[str]) -> tuple[str, str]:
    """Return the key that was probably meant (or ""), and a hint for the message."""
    keys = list(valid)
    suggestion = next((name for name, others in _KEY_SYNONYMS.items() if name in keys and key.lower() in others), "")
    suggestion = suggestion or closest_name(key, keys)
    if suggestion:
        return suggestion, f'; did you mean "{suggestion}"?'
    return "", format_valid_names(keys)


def describe_validation_error(
    detail: ErrorDetails, pattern: str | None = None, keys: Sequence[str] = (), *, yaml: bool = True
) -> str:
    """Describe an invalid value. With `yaml`, add advice on YAML syntax.

    `pattern` is the field's regular expression, and `keys` are the keys of a mapping that the field also accepts.
    """
    value = detail["input"]
    kind = detail["type"]
    context = detail.get("ctx", {})
    if value is None:
        actual = ", but is empty: add a value or remove the key"
    elif isinstance(value, dict | list):
        actual = ""
    else:
        actual = f", not {json.dumps(value, ensure_ascii=False)[:60]}"
    if kind in CHOICE_ERRORS:
        *names, last = str(context["expected"]).replace("'", "").replace(" or ", ", ").split(", ")
        suggestion = next((name for name in (*names, last) if isinstance(value, str) and name == value.lower()), "")
        if keys and not names:  # a mapping is more likely to be meant than the only keyword
            names = [last]
            example_entries = ", ".join(f"{key}: …" for key in keys)
            last = f"{{{example_entries}}}"
        hint = f": write {suggestion}" if suggestion and yaml else ""
        choices = f"{', '.join(names)} or {last}" if names else last
        return f"must be {choices}{actual}{hint}"
    required_pattern = context.get("pattern", pattern) or ""
    if kind in {"string_pattern_mismatch", "string_type"} and required_pattern in _PATTERNS:
        return _PATTERNS[required_pattern] + actual
    if kind in _MESSAGES:
        hint = _yaml_hint(kind, value) if yaml else ""
        return f"{_MESSAGES[kind].format(**context)}{actual}{hint}"
    message = detail["msg"].removeprefix("Value error, ").replace("a valid boolean", "true or false")
    return f"{message[:1].lower()}{message[1:]}{actual}"


def _yaml_hint(kind: str, value: Any) -> str:
    if kind == "string_type" and isinstance(value, dict):
        return ': quote a string that starts with "{"'
    if kind == "string_type" and isinstance(value, int | float):
        return f': write "{json.dumps(value)}"'
    if kind in {"tuple_type", "list_type"} and value is not None:
        if isinstance(value, dict):
            return ': put it in [ ], or start each item with "- "'
        return f": write [{value}]"
    if kind in {"int_type", "float_type"} and isinstance(value, str) and value.strip().lstrip("-").isdecimal():
        return f": write {value.strip()} without quotes"
    return ""
