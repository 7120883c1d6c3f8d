"""Evaluates templates in Ansible inventory variables, such as `{{ hostvars['bastion'].ansible_host }}`."""

import os
from collections.abc import Callable, Iterator, Mapping
from functools import lru_cache
from typing import Any

import jinja2
from jinja2 import meta
from jinja2.exceptions import SecurityError
from jinja2.sandbox import ImmutableSandboxedEnvironment

from bot.adapters.files.inventory.ansible_files import VAULT
from bot.adapters.files.strict_yaml import Opaque

_FAILURES = (jinja2.TemplateError, ArithmeticError, AttributeError, LookupError, RecursionError, TypeError, ValueError)


class TemplateError(ValueError):
    """The value is invalid, or only Ansible can evaluate it."""


class _Environment(ImmutableSandboxedEnvironment):
    """A Jinja sandbox that multiplies only numbers, so that a short template cannot produce a huge string."""

    intercepted_binops = frozenset({"*", "**", "%"})

    def call_binop(self, context: Any, operator: str, left: Any, right: Any) -> Any:
        if operator == "**" or not isinstance(left, int | float) or not isinstance(right, int | float):
            raise SecurityError(f"the operator {operator} is not supported here")
        return super().call_binop(context, operator, left, right)


def _look_up(kind: str, *names: str, **_: Any) -> str:
    if kind.rpartition(".")[2] != "env":
        raise TemplateError(f"lookup('{kind}') requires Ansible")
    return ",".join(os.environ.get(name, "") for name in names)


_ENVIRONMENT = _Environment(undefined=jinja2.StrictUndefined)
_ENVIRONMENT.globals.update(lookup=_look_up)


def is_template(value: Any) -> bool:
    return isinstance(value, str) and ("{{" in value or "{%" in value)


def is_encrypted(value: Any) -> bool:
    if isinstance(value, dict):
        return "__ansible_vault" in value
    return isinstance(value, Opaque) or (isinstance(value, str) and value.startswith(VAULT))


class HostVariables(Mapping[str, Any]):
    """The variables of one host. Templates are evaluated on access."""

    def __init__(self, values: Mapping[str, Any]) -> None:
        self._values = values

    def __getitem__(self, name: str) -> Any:
        return self.compute(self._values[name], name)

    def __iter__(self) -> Iterator[str]:
        return iter(self._values)

    def __len__(self) -> int:
        return len(self._values)

    def compute(self, value: Any, name: str = "it") -> Any:
        """Evaluate a template, or those in a list or mapping. Raises TemplateError."""
        if is_encrypted(value):
            raise TemplateError(f"{name} is encrypted with Ansible Vault")
        if isinstance(value, dict):
            return value.get("__ansible_unsafe") or {key: self.compute(item) for key, item in value.items()}
        if isinstance(value, list):
            return [self.compute(item) for item in value]
        return self._render(value) if is_template(value) else value

    def _render(self, text: str) -> Any:
        variables = {}
        reasons = []
        try:
            render, names = _compile(text)
            for name in names & self._values.keys():
                try:
                    variables[name] = self[name]
                except TemplateError as error:
                    reasons.append(str(error))
            return render(variables)
        except _FAILURES as error:
            raise TemplateError(reasons[0] if reasons else str(error).partition("\n")[0]) from None


class AllHostVariables(Mapping[str, Any]):
    """`hostvars` of a template: the variables of every host by its name."""

    def __init__(self, names: Mapping[str, Any], get_variables: Callable[[str], HostVariables]) -> None:
        self._names = names
        self._get_variables = get_variables

    def __getitem__(self, name: str) -> HostVariables:
        if name not in self._names:
            raise KeyError(name)
        return self._get_variables(name)

    def __iter__(self) -> Iterator[str]:
        return iter(self._names)

    def __len__(self) -> int:
        return len(self._names)


@lru_cache(maxsize=4096)
def _compile(text: str) -> tuple[Callable[[Mapping[str, Any]], Any], frozenset[str]]:
    """A render function and the variables it needs. A template that is a single expression keeps its type."""
    names = frozenset(meta.find_undeclared_variables(_ENVIRONMENT.parse(text)))
    stripped_text = text.strip()
    expression_text = stripped_text[2:-2]
    if (
        not (stripped_text.startswith("{{") and stripped_text.endswith("}}"))
        or "{{" in expression_text
        or "}}" in expression_text
    ):
        return _ENVIRONMENT.from_string(text).render, names
    expression = _ENVIRONMENT.compile_expression(expression_text.strip("-"), undefined_to_none=False)

    def evaluate(variables: Mapping[str, Any]) -> Any:
        value = expression(variables)
        # Str() raises an error that names the variable.
        return str(value) if isinstance(value, jinja2.Undefined) else value

    return evaluate, names
