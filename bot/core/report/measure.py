"""Defines measures: values of a host that are kept over time, to forecast when they reach a limit."""

import json
from collections.abc import Mapping
from typing import Annotated, Any, ClassVar

from pydantic import ConfigDict, Field
from pydantic.dataclasses import dataclass

from bot.core.lean_model import INTERNED, ModelMethods
from bot.core.report.fingerprint import stable_scope
from bot.core.text import sanitize_text

_CONFIG = ConfigDict(defer_build=True, extra="forbid")


@dataclass(frozen=True, slots=True, kw_only=True, config=_CONFIG)
class Measure(ModelMethods):
    """One value for one scope on a host at one moment.

    `limit` is the value at which something breaks (a full table, exhausted memory), or None. With `rate`, the value is
    per second; otherwise it is a gauge, never a raw counter. This is a dataclass because a large fleet has very many
    measures, and a pydantic model takes twice the memory.
    """

    model_config: ClassVar[ConfigDict] = _CONFIG

    id: str
    """Its name, unique over all playbooks: lower-case words with hyphens (`tcp-sockets`)."""
    playbook: str
    title: str = ""
    """For charts and tables: `TCP sockets in use`."""
    unit: str = ""
    """`sockets`, `descriptors`, `bytes`, `1/s`; empty for a bare number."""
    scope: Annotated[Mapping[str, Any], INTERNED] = Field(default_factory=dict)
    """Where on the host: namespace, process. Empty for the whole host."""
    value: float
    limit: float | None = None
    rate: bool = False
    notable: float = Field(default=0.0, exclude=True)
    """Values below this are never outliers, however small those of other hosts are."""
    at_limit: str = Field(default="", exclude=True)
    """What happens at the limit, as a sentence."""
    container_id: str = Field(default="", exclude=True)
    """The short ID of the named container in its scope. Earlier releases stored its baseline under that ID."""

    @property
    def key(self) -> str:
        return make_measure_key(self.id, self.scope)

    @property
    def filled(self) -> float | None:
        """The used share of the limit, or None if there is no limit."""
        return self.value / self.limit if self.limit is not None and self.limit > 0 else None


_write_json = json.JSONEncoder(sort_keys=True, separators=(",", ":")).encode


def make_measure_key(name: str, scope: Mapping[str, Any]) -> str:
    identifying_scope = stable_scope(scope)
    return f"{name} {_write_json(identifying_scope)}" if identifying_scope else name


def split_measure_key(key: str) -> tuple[str, Mapping[str, Any]]:
    name, _, scope_json = key.partition(" ")
    try:
        scope = json.loads(scope_json) if scope_json else {}
    except ValueError:
        scope = {}
    if not isinstance(scope, dict):
        scope = {}
    return name, scope


def format_scope(scope: Mapping[str, Any]) -> str:
    """A scope as text: `legacy-api[17] in shop`, `10.0.0.1:80 in host`, or "" for the whole host."""
    words = []
    if "process" in scope:
        pid_suffix = f"[{scope['pid']}]" if "pid" in scope else ""
        words.append(f"{scope['process']}{pid_suffix}")
    words += [str(value) for key, value in stable_scope(scope).items() if key not in ("process", "namespace")]
    namespace = str(scope.get("namespace", ""))
    if namespace:
        words += ["in", namespace] if words else [namespace]
    return sanitize_text(" ".join(words))
