"""Judges whether an IPVS real server is in use. The same script runs when a prune is planned and when it is applied."""

from enum import StrEnum

from bot.core.visit.scripts import read_script

IPVS_UNUSED_COMMAND = "netdiag-ipvs-unused"
"""The command of a plan that fails if a real server is in use. Its arguments are those of `judge_use`."""

WATCH_SECONDS = 3
"""The kernel updates the packet counters only every 2 seconds."""
MAX_LISTING_SECONDS = 10
"""The time limit for reading the connection table. After it, the server's own connection counts stand in."""


class Use(StrEnum):
    """The verdict on a real server. Each comes with a count, which is 0 where there is nothing to count."""

    OPEN = "open"
    """It has established connections."""
    PACKETS = "packets"
    """It is exchanging packets without a lasting entry, as with very short connections or one-packet scheduling."""
    SERVED = "served"
    """It has completed connections whose entries have not expired yet."""
    FLOWS = "flows"
    """It has UDP flows, whose packets IPVS would drop after a removal."""
    PINNED = "pinned"
    """Persistence templates send clients to it."""
    LISTENING = "listening"
    """It has no traffic, but accepted a test connection."""
    MOVABLE = "movable"
    """It is drained and has UDP flows, which `expire_nodest_conn` moves to other servers after a removal."""
    IDLE = "idle"
    UNREACHABLE = "unreachable"
    """Its address does not resolve on its link."""
    REFUSING = "refusing"
    SILENT = "silent"
    FAILING = "failing"
    """Its clients do not complete their handshakes."""


IN_USE = (Use.OPEN, Use.PACKETS, Use.SERVED, Use.FLOWS, Use.PINNED, Use.LISTENING)
"""The verdicts that forbid a removal."""

JUDGE_USE = read_script(
    __name__,
    "ipvs_use.measure.sh",
    WATCH_SECONDS=WATCH_SECONDS,
    MAX_LISTING_SECONDS=MAX_LISTING_SECONDS,
    JUDGE=read_script(__name__, "ipvs_use.judge.awk"),
)
"""sh: defines `judge_use`."""

REQUIRE_UNUSED = JUDGE_USE + read_script(__name__, "ipvs_use.step.sh", IN_USE=" ".join(IN_USE))
