"""Says which time a report covers, so that "healthy" claims no more than was measured."""

from bot.core.durations import DAY, HOUR, MINUTE, format_duration
from bot.core.report.report import Report
from bot.core.text import format_count
from bot.core.timestamps import parse_timestamp

_UNITS = ((DAY, "day"), (HOUR, "hour"), (MINUTE, "minute"))


def describe_coverage(report: Report) -> str:
    """The words that follow "No problems". For several hosts they name the period that holds for all of them."""
    read = [host for host in report.hosts if host.failure is None]
    compared = [host.covered_since for host in read if host.covered_since]
    if not read:
        return ""
    if len(compared) == len(read):
        age = (parse_timestamp(report.started) - max(compared)).total_seconds()
        return f"now, or since the last check {_format_age(age)} ago"
    seconds = min((host.sample_seconds for host in read if host.sample_seconds), default=0)
    sample = f"in a {max(round(seconds), 1)} s sample" if seconds else "now"
    if report.watch:
        sample = f"in a watch of {format_duration(report.seconds)}"
    if report.partial:  # other playbooks may well have been run before
        return sample
    which = f" of {format_count(len(read) - len(compared), 'host')}" if compared else ""
    return f"{sample}; there is no earlier check{which}"


def name_all_clear(covered: str, *, earlier: bool) -> str:
    """The claim of a report without problems. With `earlier` events beside it, it can only say that none is new."""
    return f"no {'new ' if earlier else ''}problems {covered}".rstrip()


def _format_age(seconds: float) -> str:
    size, unit = next(((size, unit) for size, unit in _UNITS if seconds >= 2 * size), (1, "second"))
    return format_count(max(round(seconds / size), 1), unit)
