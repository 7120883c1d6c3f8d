"""Serialises a host's result for the run's leader, with all fields, since trends and proposals need them."""

import json
import zlib
from collections.abc import Mapping
from dataclasses import fields, is_dataclass
from datetime import datetime
from itertools import islice
from typing import Any

from pydantic import BaseModel

from bot.core.hosts.host import Host, Inventory
from bot.core.report.report import HostReport
from bot.core.visit.probe import Probe, Unknown
from bot.core.visit.snapshot import ProbeOutcome, Snapshot
from bot.engine.diagnosis.observe import add_inventory

LEVEL = 1
"""The fastest compression level, which still reduces the size to a quarter."""


def write_answer(seen: Snapshot, report: HostReport) -> bytes:
    visit = {
        "taken": seen.taken.isoformat(),
        "seconds": seen.seconds,
        "host_key": seen.host_key,
        "not_root": seen.not_root,
        "login_seconds": seen.login_seconds,
        # The number of samples for each probe. Their facts follow in the same order.
        "outcomes": {name: len(found) if isinstance(found, tuple) else found for name, found in seen.outcomes.items()},
    }
    facts = [one.model_dump_json() for found in seen.outcomes.values() if isinstance(found, tuple) for one in found]
    lines = (json.dumps(part, default=_open, separators=(",", ":")) for part in (visit, report))
    return zlib.compress("\n".join((*lines, *facts)).encode(), LEVEL)


def read_answer(
    answer: bytes, host: Host, inventory: Inventory, probes: Mapping[str, Probe[Any]]
) -> tuple[Snapshot, HostReport]:
    """The inverse of `write_answer`. Raises ValueError if another version of netdiag wrote the data."""
    try:
        visit, diagnosis, *facts = zlib.decompress(answer).split(b"\n")
    except zlib.error as error:
        raise ValueError(str(error)) from None
    report = HostReport.model_validate_json(diagnosis)
    decoded, lines = json.loads(visit), iter(facts)
    outcomes: dict[str, ProbeOutcome] = {}
    for name, found in decoded["outcomes"].items():
        if name not in probes:
            raise ValueError(f"there is no probe {name!r} here")
        outcomes[name] = (
            tuple(probes[name].facts.model_validate_json(line) for line in islice(lines, found))
            if isinstance(found, int)
            else Unknown(**found)
        )
    taken = datetime.fromisoformat(decoded["taken"])
    login = {"not_root": decoded["not_root"], "login_seconds": decoded.get("login_seconds", 0.0)}
    seen = Snapshot(host.name, taken, decoded["seconds"], decoded["host_key"], outcomes, **login)
    return add_inventory(seen, host, inventory.expect, inventory.expect_at), report


def _open(value: Any) -> Any:
    if isinstance(value, BaseModel | Mapping):
        return dict(value)
    if isinstance(value, datetime):
        return value.isoformat()
    if is_dataclass(value):
        return {field.name: getattr(value, field.name) for field in fields(value)}
    raise TypeError(f"{type(value).__name__} cannot be written as JSON")
