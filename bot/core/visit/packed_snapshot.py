"""Keeps a compressed snapshot in memory until it is needed to plan a change."""

import pickle
import zlib
from collections.abc import Set
from dataclasses import replace

from bot.core.live_mapping import LiveMapping
from bot.core.visit.snapshot import Snapshot


def pack_snapshot(visit: Snapshot, probes: Set[str]) -> Snapshot:
    """The same snapshot with only these probes' facts, in about 1/40 of the memory."""
    outcomes = {name: outcome for name, outcome in visit.outcomes.items() if name in probes}
    packed = zlib.compress(pickle.dumps(outcomes), 1)
    # Unpacked on every access: few of the visits that a sweep keeps are ever looked at.
    unpacked = LiveMapping(lambda: pickle.loads(zlib.decompress(packed)))  # noqa: S301 - our own
    return replace(visit, outcomes=unpacked, comparison=None)
