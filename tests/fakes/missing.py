"""Simulates hosts that lack a file, and lists what a probe's facts report as present."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain
from typing import Any

from pydantic import BaseModel

from bot.core.visit.probe import Probe, Reading

_LINE = re.compile(r"(/(?:proc|sys|etc)/[^:\s]+):")


def without_each_file(probe: Probe[Any], readings: Sequence[Reading]) -> Iterator[tuple[str, tuple[Reading, ...]]]:
    """The output of a probe on a host that lacks a file, for each file that the probe asks for by name.

    Files that begin with `pid/` and patterns that end in `*` are left out: they list things, and there may be none.
    """
    lines = chain.from_iterable(reading.text.splitlines() for reading in readings)
    paths = {match[1] for line in lines if (match := _LINE.match(line))}
    for pattern in (*probe.gather.files, *probe.gather.first_sample_files) if probe.gather else ():
        regex = re.sub("^net/", "/proc/[0-9]+/net/", pattern).replace("*", "[^/]+")
        matching = frozenset(path for path in paths if re.fullmatch(regex, path))
        if matching and not pattern.endswith("*"):
            yield pattern, tuple(_without(reading, matching) for reading in readings)


def _without(reading: Reading, paths: frozenset[str]) -> Reading:
    lines = [
        line
        for line in reading.text.splitlines(keepends=True)
        if not ((match := _LINE.match(line)) and match[1] in paths)
    ]
    return replace(reading, text="".join(lines))


def list_present_values(value: Any, path: str = "") -> Iterator[str]:
    """The paths of all lists and maps that are not empty, and of all values outside of them."""
    if isinstance(value, BaseModel):
        for name in type(value).model_fields:
            yield from list_present_values(getattr(value, name), f"{path}.{name}")
    elif isinstance(value, list | dict):
        if value:
            yield path
    else:
        yield f"{path} is {value}"
