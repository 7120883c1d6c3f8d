"""Draws pictures in a worker thread. A picture that cannot be drawn is logged and left out.

Matplotlib is imported with the first picture, in the worker thread: the import takes a second, and a bot without sweeps
never needs it. Matplotlib is not thread-safe, so one picture is drawn at a time.
"""

import asyncio
import os
import re
import sys
import tempfile
import threading
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from datetime import UTC, tzinfo
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

import structlog

from bot.adapters.chart import layout
from bot.adapters.chart import text as chart_text
from bot.core.sweep.digest import Digest
from bot.core.trends.history import HostHistory
from bot.engine.ports.chat import Picture

log = structlog.get_logger()
CONFIG = "MPLCONFIGDIR"
_DRAWING_LOCK = threading.Lock()
"""Held by the thread that draws. An asyncio lock is not enough: a thread draws on after its caller was cancelled."""


class ChartPainter:
    """Serves `Painter`."""

    def __init__(self) -> None:
        self._turn = asyncio.Lock()

    async def digest(self, digest: Digest, *, title: str, zone: str) -> Sequence[Picture]:
        """The heat map if the digest has a grid, and the charts of measures that changed, if any."""
        at = _load_zone(zone)
        pictures = []
        if digest.grid:
            fleet = layout.build_heat_map(digest)
            alt = chart_text.describe_heat_map(fleet, digest)
            png = await self._draw_or_log("fleet", lambda: _draw_heat_map(fleet, digest, title, at))
            pictures += _make_picture(f"fleet-{digest.run}.png", f"Fleet: {title}", alt, png)
        if any(len(one.points) > 1 for one in digest.moved):
            png = await self._draw_or_log("moved", lambda: _draw_movers(digest, title, at))
            pictures += _make_picture(
                f"moved-{digest.run}.png", f"What moved: {title}", chart_text.describe_movers(digest.moved), png
            )
        return pictures

    async def history(self, past: HostHistory, *, zone: str) -> Picture | None:
        """The host's faults and measures over time; None if there are none."""
        if not past.curves and not past.faults:
            return None
        at = _load_zone(zone)
        png = await self._draw_or_log("history", lambda: _draw_history(past, at))
        return next(
            iter(
                _make_picture(
                    f"history-{past.host}.png", f"History of {past.host}", chart_text.describe_history(past, at), png
                )
            ),
            None,
        )

    async def _draw_or_log(self, what: str, draw: Callable[[], bytes]) -> bytes:
        """The PNG, or b"" on any error: a failed picture must not stop the digest."""
        async with self._turn:
            try:
                return await asyncio.to_thread(_draw_alone, draw)
            except Exception:
                log.exception("chart.undrawn", picture=what)
                return b""


def _draw_alone(draw: Callable[[], bytes]) -> bytes:
    with _DRAWING_LOCK:
        return draw()


def _make_picture(name: str, title: str, alt: str, png: bytes) -> list[Picture]:
    return [Picture(re.sub(r"[^\w.-]+", "_", name, flags=re.ASCII)[-80:], title, alt, png)] if png else []


def _draw_heat_map(fleet: layout.HeatMap, digest: Digest, title: str, zone: tzinfo) -> bytes:
    with _use_temporary_config():
        from bot.adapters.chart import heat_map  # noqa: PLC0415 - see the module docstring
    return heat_map.draw(fleet, digest, title, zone)


def _draw_movers(digest: Digest, title: str, zone: tzinfo) -> bytes:
    with _use_temporary_config():
        from bot.adapters.chart import movers  # noqa: PLC0415
    return movers.draw(digest, title, zone)


def _draw_history(host_history: HostHistory, zone: tzinfo) -> bytes:
    with _use_temporary_config():
        from bot.adapters.chart import history  # noqa: PLC0415
    return history.draw(host_history, zone)


@contextmanager
def _use_temporary_config() -> Iterator[None]:
    """Give matplotlib a temporary directory: its import needs a writable one, and the bot may have no home."""
    if CONFIG in os.environ or "matplotlib" in sys.modules:
        yield
        return
    with tempfile.TemporaryDirectory(prefix="netdiag-chart-") as place:
        os.environ[CONFIG] = place
        try:
            yield
        finally:
            del os.environ[CONFIG]


def _load_zone(name: str) -> tzinfo:
    try:
        return ZoneInfo(name or "UTC")
    except (ZoneInfoNotFoundError, ValueError):
        log.warning("chart.zone.unknown", zone=name)
        return UTC
