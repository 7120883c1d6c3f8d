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
    sections = document.value
    if not isinstance(sections, dict) or not isinstance(sections.get("sweeps"), dict):
        return None
    defaults = {"defaults": sections["defaults"]} if "defaults" in sections else {}
    sweeps: dict[str, Sweep] = {}
    names_using_previous = []
    stopped_sweeps = []
    for name, entry in sections["sweeps"].items():
        try:
            sweeps |= convert(replace(document, value={**defaults, "sweeps": {name: entry}})).sweeps
        except ConfigError as error:
            if name in previous.sweeps:
                sweeps[name] = previous.sweeps[name]
                names_using_previous.append(name)
            else:
                stopped_sweeps.append(StoppedSweep(name, str(error), _find_channel(entry, sections.get("defaults"))))
    config = convert(replace(document, value={}))
    for key in ("maintenance", "messages_per_hour"):
        source_config = previous
        with suppress(ConfigError):
            source_config = convert(replace(document, value={key: sections[key]} if key in sections else {}))
        config = replace(config, **{key: getattr(source_config, key)})
    sentences = [
        _describe_sweeps(names_using_previous, "keeps its previous settings", "keep their previous settings"),
        _describe_sweeps([sweep.name for sweep in stopped_sweeps]),
    ]
    consequence = ", and ".join(filter(None, sentences)) or "the sweeps run without the invalid entries"
    return replace(config, sweeps=sweeps, stopped=tuple(stopped_sweeps)), consequence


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
