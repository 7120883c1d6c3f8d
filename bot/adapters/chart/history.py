"""Draws the history of a host: faults as horizontal bars, measures as line charts below, over the same period."""

from collections.abc import Iterator, Sequence
from datetime import datetime, tzinfo
from heapq import nsmallest

from matplotlib.axes import Axes

from bot.adapters.chart.canvas import (
    INK,
    LIMIT,
    LINE,
    MUTED,
    RULE,
    SEVERITY,
    WIDTH,
    Canvas,
    label_time_axis,
    label_value_axis,
    shorten_to_width,
    wrap_title,
)
from bot.adapters.chart.layout import choose_curves
from bot.adapters.chart.movers import NEAR_LIMIT_RATIO
from bot.adapters.chart.text import add_zone_name, format_quantity, format_time
from bot.core.faults.fault import ENDED_STAGES, Fault
from bot.core.report.report import SEVERITY_RANK
from bot.core.text import format_count
from bot.core.trends.history import HostHistory, MeasureCurve

MAX_FAULTS = 8
MARGIN = 0.22
TEXT_WIDTH = 1.95
"""Width of the text beside a bar or chart, in inches."""
LABELS_WIDTH = 0.5
"""Width of the labels of the value axis, in inches."""
LEFT = MARGIN + TEXT_WIDTH + LABELS_WIDTH
ROW_HEIGHT = 0.235
CHART_HEIGHT = 0.72
CHART_SPACING = CHART_HEIGHT + 0.2


def draw(history: HostHistory, zone: tzinfo) -> bytes:
    faults = nsmallest(
        MAX_FAULTS, history.faults, key=lambda fault: (fault.stage in ENDED_STAGES, SEVERITY_RANK[fault.severity])
    )
    nonempty_curves = [curve for curve in history.curves if curve.points]
    curves = choose_curves(nonempty_curves)
    faults_height = ROW_HEIGHT * max(1, len(faults))
    top = 0.82 + faults_height + 0.26
    canvas = Canvas(top + CHART_SPACING * len(curves) + 0.3)
    period = f"{format_time(history.since, zone)} to {format_time(history.until, zone)}"
    canvas.draw_heading(f"History of {history.host}", add_zone_name(period, zone))
    _draw_omitted_counts(canvas, len(history.faults) - len(faults), len(nonempty_curves) - len(curves))
    axes = [_draw_faults(canvas, faults, history, 0.82, faults_height)]
    axes += [_draw_curve(canvas, curve, top + CHART_SPACING * number) for number, curve in enumerate(curves)]
    for ax in axes:
        ax.set_xlim(history.since.timestamp(), history.until.timestamp())
        label_time_axis(ax, zone, 5)
        ax.tick_params(labelbottom=ax is axes[-1])
    return canvas.png()


def list_open_periods(fault: Fault, since: datetime, until: datetime) -> Iterator[tuple[datetime, datetime]]:
    """The open periods within the chart. `fault.changes` alternates between openings and resolutions, newest last."""
    is_open = fault.stage not in ENDED_STAGES
    transitions = list(fault.changes)
    if not transitions:
        transitions = [fault.since] if is_open else [fault.since, fault.last]
    if is_open:
        transitions.append(until)
    if len(transitions) % 2:
        transitions.insert(0, fault.first)
    for started, ended in zip(transitions[::2], transitions[1::2], strict=True):
        if ended >= since and started <= until:
            yield max(started, since), min(ended, until)


def _draw_omitted_counts(canvas: Canvas, fault_count: int, curve_count: int) -> None:
    omitted_labels = [
        format_count(count, noun)
        for count, noun in ((fault_count, "more fault"), (curve_count, "more measure"))
        if count
    ]
    if omitted_labels:
        canvas.write(WIDTH - MARGIN, 0.27, f"{' and '.join(omitted_labels)} not drawn", 7.5, color=MUTED, align="right")


def _draw_faults(canvas: Canvas, faults: Sequence[Fault], history: HostHistory, top: float, height: float) -> Axes:
    axes = canvas.axes(LEFT, top, WIDTH - LEFT - MARGIN, height)
    axes.set(ylim=(max(1, len(faults)), 0), yticks=[])
    if not faults:
        canvas.write(MARGIN, top + height / 2, "No faults in this period", 8.5, color=MUTED)
    for number, fault in enumerate(faults):
        style = SEVERITY[fault.severity]
        y = top + ROW_HEIGHT * (number + 0.5)
        canvas.draw_squares([(MARGIN, y - 0.08, style)], 0.16)
        is_open = fault.stage not in ENDED_STAGES
        name = shorten_to_width(fault.title or fault.id, TEXT_WIDTH + LABELS_WIDTH - 0.3, 8, bold=is_open)
        canvas.write(MARGIN + 0.22, y, name, 8, bold=is_open, color=INK if is_open else MUTED)
        axes.axhline(number + 0.5, color=RULE, linewidth=0.8, zorder=0)
        for started, ended in list_open_periods(fault, history.since, history.until):
            width = max((ended - started).total_seconds(), (history.until - history.since).total_seconds() / 200)
            left = min(started.timestamp(), history.until.timestamp() - width)
            axes.broken_barh([(left, width)], (number + 0.18, 0.64), facecolors=style.fill, linewidth=0)
    return axes


def _draw_curve(canvas: Canvas, curve: MeasureCurve, top: float) -> Axes:
    last_point = curve.points[-1]
    title_lines = wrap_title(curve.title or curve.key, TEXT_WIDTH, 8.5)
    for number, text in enumerate(title_lines):
        canvas.write(MARGIN, top + 0.04 + 0.16 * number, text, 8.5, bold=True)
    captions = [(format_quantity(last_point.mean, curve.unit), LINE)]
    if last_point.limit is not None:
        captions.append((f"limit {format_quantity(last_point.limit, curve.unit)}", LIMIT))
    if curve.scope:
        captions.append((curve.scope, MUTED))
    for number, (text, color) in enumerate(captions, len(title_lines)):
        canvas.write(MARGIN, top + 0.05 + 0.16 * number, shorten_to_width(text, TEXT_WIDTH, 7.5), 7.5, color=color)
    axes = canvas.axes(LEFT, top, WIDTH - LEFT - MARGIN, CHART_HEIGHT)
    times = [point.at.timestamp() + point.step / 2 for point in curve.points]
    highs = [point.high for point in curve.points]
    if any(point.step for point in curve.points):
        axes.fill_between(times, [point.low for point in curve.points], highs, color=LINE, alpha=0.18, linewidth=0)
    axes.plot(times, [point.mean for point in curve.points], color=LINE, linewidth=1.4)
    if len(curve.points) == 1:
        axes.plot(times, [last_point.mean], "o", color=LINE, markersize=4, clip_on=False)
    if last_point.limit is not None and max(highs) >= NEAR_LIMIT_RATIO * last_point.limit:
        axes.axhline(last_point.limit, color=LIMIT, linewidth=1.1, linestyle=(0, (5, 2)))
    label_value_axis(axes, curve.unit)
    return axes
