"""Draws the measures that changed most, in a small chart each with past values, limit and forecast."""

from datetime import tzinfo
from math import ceil

from matplotlib.axes import Axes

from bot.adapters.chart.canvas import (
    FORECAST,
    LIMIT,
    LINE,
    MUTED,
    WIDTH,
    Canvas,
    label_time_axis,
    label_value_axis,
    measure_width,
    shorten_to_width,
)
from bot.adapters.chart.fonts import make_drawable, make_font
from bot.adapters.chart.text import add_zone_name, format_outlook, format_quantity, format_time, is_bytes
from bot.core.sweep.digest import Digest
from bot.core.text import format_count
from bot.core.trends.history import format_key_scope
from bot.core.trends.outlook import MovedMeasure

MAX_PANELS = 6
MARGIN = 0.22
GAP = 0.42
PANEL_HEIGHT = 1.02
"""Height of a panel without its title, in inches."""
PANEL_SPACING = PANEL_HEIGHT + 0.84
NEAR_LIMIT_RATIO = 0.25
"""The limit is a line in the chart if a past or forecast value reaches this share of it. Else it is text."""


def draw(digest: Digest, title: str, zone: tzinfo) -> bytes:
    drawable_measures = [measure for measure in digest.moved if len(measure.points) > 1]
    shown_measures = drawable_measures[:MAX_PANELS]
    columns = 1 if len(shown_measures) == 1 else 2
    canvas = Canvas(0.66 + PANEL_SPACING * ceil(len(shown_measures) / columns))
    if len(drawable_measures) > len(shown_measures):
        summary = f"{len(shown_measures)} of {format_count(len(drawable_measures), 'measure')} that changed"
    else:
        summary = f"{format_count(len(shown_measures), 'measure')} that changed"
    canvas.draw_heading(f"{title}: {summary}", add_zone_name(f"until {format_time(digest.due, zone)}", zone))
    width = (WIDTH - 2 * MARGIN - GAP * (columns - 1)) / columns
    for number, measure in enumerate(shown_measures):
        left = MARGIN + (width + GAP) * (number % columns)
        top = 0.78 + PANEL_SPACING * (number // columns)
        _draw_panel(canvas, measure, (left, top, width), zone)
    return canvas.png()


def _draw_panel(canvas: Canvas, measure: MovedMeasure, box: tuple[float, float, float], zone: tzinfo) -> None:
    left, top, width = box
    scope = format_key_scope(measure.key)
    name = f"{measure.host}  {measure.title or measure.key}"
    canvas.write(left, top + 0.06, shorten_to_width(name, width, 8.5, bold=True), 8.5, bold=True)
    is_near_limit = measure.limit is not None and _find_highest(measure) >= NEAR_LIMIT_RATIO * measure.limit
    latest_at, _ = measure.points[-1]
    forecast_text = format_outlook(measure, latest_at)
    if measure.limit is not None and not is_near_limit:
        limit_text = f"limit {format_quantity(measure.limit, measure.unit)}"
    else:
        limit_text = ""
    previous_value = format_quantity(measure.before, measure.unit if is_bytes(measure.unit) else "")
    label = f"{previous_value} → {format_quantity(measure.now, measure.unit)}"
    for part in (forecast_text, limit_text, scope):
        longer_label = f"{label}  ·  {part}"
        if part and measure_width(make_drawable(longer_label), 7.5) <= width:
            label = longer_label
    canvas.write(left, top + 0.24, shorten_to_width(label, width, 7.5), 7.5, color=FORECAST if forecast_text else MUTED)
    axes = canvas.axes(left + 0.42, top + 0.42, width - 0.45, PANEL_HEIGHT)
    _draw_values(axes, measure)
    if is_near_limit:
        _draw_limit(axes, measure, width - 0.5)
    _draw_forecast(axes, measure)
    label_value_axis(axes, measure.unit)
    label_time_axis(axes, zone, 5)


def _draw_values(axes: Axes, measure: MovedMeasure) -> None:
    times = [at.timestamp() for at, _ in measure.points]
    values = [value for _, value in measure.points]
    axes.plot(times, values, color=LINE, linewidth=1.6, solid_capstyle="round", solid_joinstyle="round")
    axes.plot(times[-1:], values[-1:], "o", color=LINE, markersize=4, clip_on=False)


def _find_highest(measure: MovedMeasure) -> float:
    values = [value for _, value in measure.points]
    if measure.outlook:
        values.append(measure.outlook.high)
    return max(values)


def _draw_limit(axes: Axes, measure: MovedMeasure, width: float) -> None:
    assert measure.limit is not None
    axes.axhline(measure.limit, color=LIMIT, linewidth=1.2, linestyle=(0, (5, 2)))
    label = shorten_to_width(f"limit {format_quantity(measure.limit, measure.unit)}", width, 7)
    axes.annotate(
        label,
        (0.0, measure.limit),
        xycoords=("axes fraction", "data"),
        xytext=(2, -2),
        textcoords="offset points",
        fontproperties=make_font(7, text=label),
        color=LIMIT,
        va="top",
    )


def _draw_forecast(axes: Axes, measure: MovedMeasure) -> None:
    if measure.outlook is None:
        return
    at, value = measure.points[-1]
    time_range = [at.timestamp(), measure.outlook.until.timestamp()]
    axes.fill_between(
        time_range, [value, measure.outlook.low], [value, measure.outlook.high], color=FORECAST, alpha=0.22, linewidth=0
    )
    middle = (measure.outlook.low + measure.outlook.high) / 2
    axes.plot(time_range, [value, middle], color=FORECAST, linewidth=1.2, linestyle=(0, (2, 2)))
