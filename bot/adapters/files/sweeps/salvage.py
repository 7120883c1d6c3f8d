"""Salvages the valid entries of a `sweeps.yaml`, so that one bad entry does not stop the other sweeps."""

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Any

from bot.adapters.files.strict_yaml import Document
from bot.adapters.files.sweeps.read import CHANNEL
from bot.core.errors import ConfigError
from bot.core.sweep.sweep import StoppedSweep, Sweep, SweepConfig
from bot.core.text import format_first_names

Convert = Callable[[Document], SweepConfig]


def keep_valid_entries(document: Document, convert: Convert, previous: SweepConfig) -> tuple[SweepConfig, str] | None:
    """The valid entries, `previous` versions of invalid ones, and the consequence. None if there are no sweeps."""
    top = document.value
    if not isinstance(top, dict) or not isinstance(top.get("sweeps"), dict):
        return None
    defaults = {"defaults": top["defaults"]} if "defaults" in top else {}
    sweeps: dict[str, Sweep] = {}
    kept = []
    stopped = []
    for name, entry in top["sweeps"].items():
        try:
            sweeps |= convert(replace(document, value={**defaults, "sweeps": {name: entry}})).sweeps
        except ConfigError as error:
            if name in previous.sweeps:
                sweeps[name] = previous.sweeps[name]
                kept.append(name)
            else:
                stopped.append(StoppedSweep(name, str(error), _find_channel(entry, top.get("defaults"))))
    config = convert(replace(document, value={}))
    for key in ("maintenance", "messages_per_hour"):
        part = previous
        with suppress(ConfigError):
            part = convert(replace(document, value={key: top[key]} if key in top else {}))
        config = replace(config, **{key: getattr(part, key)})
    sentences = [
        _describe_sweeps(kept, "keeps its previous settings", "keep their previous settings"),
        _describe_sweeps([sweep.name for sweep in stopped]),
    ]
    consequence = ", and ".join(filter(None, sentences)) or "the sweeps run without the invalid entries"
    return replace(config, sweeps=sweeps, stopped=tuple(stopped)), consequence


def _find_channel(*levels: Any) -> str:
    channels = [level["channel"] for level in levels if isinstance(level, dict) and level.get("channel")]
    if channels and isinstance(channels[0], str) and CHANNEL.fullmatch(channels[0]):
        return channels[0]
    return ""


def _describe_sweeps(names: Sequence[str], singular: str = "does not run", plural: str = "do not run") -> str:
    if not names:
        return ""
    if len(names) == 1:
        return f"the sweep {names[0]} {singular}"
    return f"the sweeps {format_first_names(names, 5)} {plural}"
