"""Reads the packaged examples of facts, which were taken from recorded hosts."""

import json
from collections.abc import Mapping
from importlib.resources import files
from typing import Any

from bot import probes


def read_fact_examples() -> Mapping[str, Any]:
    examples: Mapping[str, Any] = json.loads((files(probes) / "examples.json").read_text(encoding="utf-8"))
    return examples
