"""Writes and loads inventory files."""

from collections.abc import Mapping
from pathlib import Path

from bot.adapters.files.inventory import load_inventory
from bot.core.hosts.host import Inventory


def write_and_load(directory: Path, files: Mapping[str, str]) -> Inventory:
    for name, text in files.items():
        path = directory / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
    return load_inventory(directory)
