"""Draws the heat map of the fleet: the worst hosts as rows with one square per sweep, all others as one square each."""

from datetime import tzinfo
from math import ceil, sqrt

from bot.adapters.chart.canvas import INK, MUTED, STATUS, Canvas, measure_width, shorten_to_width
from bot.adapters.chart.fonts import make_drawable
from bot.adapters.chart.layout import HeatMap
from bot.adapters.chart.text import add_zone_name, format_host_count, format_time
from bot.core.report.order import WORST_FIRST
from bot.core.sweep.digest import Digest
from bot.core.text import format_count

WIDTH = 4.0
"""Inches. It is narrower than the other pictures, because a digest is often read on a phone."""
MARGIN = 0.22
NAME_WIDTH = 1.1
"""Largest width of the host names, in inches."""
ROW_HEIGHT = 0.235
CELL_INCHES = 0.205
MAX_SQUARE_INCHES = 0.19
MAX_AREA = 2.4
"""Largest area of the hosts that have no row, in square inches."""


def draw(fleet: HeatMap, digest: Digest, title: str, zone: tzinfo) -> bytes:
    inner_width = WIDTH - 2 * MARGIN
    side = min(MAX_SQUARE_INCHES, sqrt(MAX_AREA / max(1, len(fleet.packed))))
    columns = int(inner_width / side + 1e-6)
    side = inner_width / columns if len(fleet.packed) > columns else side
    rows_top = 0.98 if fleet.rows else 0.78
    rows_end = rows_top + ROW_HEIGHT * len(fleet.rows)
    packed_top = rows_end + (0.42 if fleet.rows else 0.1)
    if fleet.packed:
        packed_end = packed_top + side * ceil(len(fleet.packed) / columns)
    else:
        packed_end = rows_end
    canvas = Canvas(packed_end + 0.5, WIDTH)
    canvas.draw_heading(
        f"{title}: {format_host_count(fleet.total)}", add_zone_name(format_time(digest.due, zone), zone)
    )
    if fleet.rows:
        _draw_rows(canvas, fleet, rows_top)
    if fleet.packed:
        omitted_note = f", {fleet.omitted} more not drawn" if fleet.omitted else ""
        if fleet.rows:
            caption_prefix = "one square for each of the other"
        else:
            caption_prefix = "one square for each of the"
        canvas.write(
            MARGIN,
            packed_top - 0.16,
            f"Now: {caption_prefix} {format_host_count(len(fleet.packed))}{omitted_note}",
            8,
            color=MUTED,
        )
        canvas.draw_squares(
            [
                (MARGIN + side * (number % columns), packed_top + side * (number // columns), STATUS[status])
                for number, status in enumerate(fleet.packed)
            ],
            side,
        )
    _draw_legend(canvas, fleet)
    return canvas.png()


def _draw_rows(canvas: Canvas, fleet: HeatMap, top: float) -> None:
    name_width = min(
        NAME_WIDTH, max(measure_width(make_drawable(row.host), 8.5, bold=True) for row in fleet.rows) + 0.15
    )
    left = MARGIN + name_width
    cells_right = left + CELL_INCHES * fleet.sweeps
    canvas.write(cells_right - CELL_INCHES / 2, top - 0.15, "now", 7.5, color=MUTED, align="center")
    if fleet.sweeps > 4:  # noqa: PLR2004 - with fewer, the two labels would overlap
        ago = format_count(fleet.sweeps - 1, "sweep")
        canvas.write(left, top - 0.15, f"{ago} ago", 7.5, color=MUTED)
    cells = []
    for number, row in enumerate(fleet.rows):
        y = top + ROW_HEIGHT * number
        middle = y + ROW_HEIGHT / 2
        canvas.write(MARGIN, middle, shorten_to_width(row.host, name_width - 0.1, 8.5, bold=True), 8.5, bold=True)
        for column, status in enumerate(row.history):
            x = left + CELL_INCHES * column
            if status is None:
                canvas.write(x + CELL_INCHES / 2, middle, "·", 8, color=MUTED, align="center")
            else:
                cells.append((x, y + (ROW_HEIGHT - CELL_INCHES) / 2, STATUS[status]))
        canvas.write(
            cells_right + 0.12,
            middle,
            shorten_to_width(row.cause, WIDTH - MARGIN - cells_right - 0.12, 8),
            8,
            color=INK,
        )
    canvas.draw_squares(cells, CELL_INCHES)


def _draw_legend(canvas: Canvas, fleet: HeatMap) -> None:
    x = MARGIN
    y = canvas.height - 0.24
    for status in WORST_FIRST:
        label = f"{fleet.counts.get(status, 0):,} {status}"
        canvas.draw_squares([(x, y - 0.085, STATUS[status])], 0.17)
        canvas.write(x + 0.23, y, label, 8)
        x += 0.34 + measure_width(label, 8)
