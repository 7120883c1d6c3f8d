"""Formats measurements from a noisy machine: medians with minimum and maximum, ratios, and tables.

Two tools that are compared run alternately, so that both see the same load. A ratio is taken within each pair of runs,
and the median of these ratios is shown, not the ratio of two medians.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from statistics import median
from typing import Any

NO_DECIMALS_FROM = 100
"""From this value on, numbers are shown without decimals."""


@dataclass(frozen=True, slots=True)
class Table:
    """A table of results. Its cells are text."""

    title: str
    head: tuple[str, ...]
    rows: tuple[tuple[str, ...], ...]
    note: str = ""
    compares_releases: bool = False
    """The manual describes only this version, so such a table is printed, but not written to a page."""


@dataclass(frozen=True, slots=True)
class Result:
    """The result of one benchmark. `samples` has every single measurement; `skipped` says what was left out and why."""

    tables: tuple[Table, ...]
    samples: Mapping[str, Any] = field(default_factory=dict)
    skipped: tuple[str, ...] = ()

    def to_json(self) -> dict[str, Any]:
        """As JSON."""
        return asdict(self)


def format_number(value: float, digits: int = 1) -> str:
    """Format one number, without decimals if it is large."""
    return f"{value:,.0f}" if abs(value) >= NO_DECIMALS_FROM else f"{value:.{digits}f}"


def format_spread(values: Sequence[float], digits: int = 1) -> str:
    """Format values as `median (minimum-maximum)`."""
    return (
        f"{format_number(median(values), digits)} "
        f"({format_number(min(values), digits)}-{format_number(max(values), digits)})"
    )


def pair_ratios(numerators: Sequence[float], denominators: Sequence[float]) -> list[float]:
    """Divide theirs by ours, pair by pair."""
    return [numerator / max(denominator, 1e-9) for numerator, denominator in zip(numerators, denominators, strict=True)]


def format_ratios(numerators: Sequence[float], denominators: Sequence[float]) -> str:
    """Format the ratios of theirs to ours: the median, with minimum and maximum."""
    ratios = pair_ratios(numerators, denominators)
    return f"{format_number(median(ratios))}x ({format_number(min(ratios))}-{format_number(max(ratios))})"


def table_as_text(table: Table) -> str:
    """Format a table for the terminal, with aligned columns."""
    rows = [table.head, *table.rows]
    widths = [max(len(row[column]) for row in rows) for column in range(len(table.head))]
    right_aligned = _numeric_columns(table)
    lines = [table.title, ""] if table.title else []
    for row in (table.head, tuple("-" * width for width in widths), *table.rows):
        cells = (
            cell.rjust(width) if is_numeric else cell.ljust(width)
            for cell, width, is_numeric in zip(row, widths, right_aligned, strict=True)
        )
        lines.append("  ".join(cells).rstrip())
    if table.note:
        lines += ["", table.note]
    return "\n".join(lines)


def table_as_markdown(table: Table) -> str:
    """Format a table as Markdown."""
    separator_row = tuple("--:" if right_aligned else "---" for right_aligned in _numeric_columns(table))
    rows = ("| " + " | ".join(row) + " |" for row in (table.head, separator_row, *table.rows))
    title = [f"**{table.title}**", ""] if table.title else []
    note_lines = ["", table.note] if table.note else []
    return "\n".join([*title, *rows, *note_lines])


def _numeric_columns(table: Table) -> list[bool]:
    """For each column, whether it holds only numbers or `-`."""
    return [
        all(re.match(r"[\d.,-]+\b|-$", row[column]) for row in table.rows) and bool(table.rows)
        for column in range(len(table.head))
    ]


def replace_tables(page: str, name: str, tables: Iterable[Table], caption: str) -> str:
    """Replace the text between the marks `<!-- figures: NAME -->` and `<!-- /figures -->` of a page with these tables.

    Raises ValueError if the page has no such marks.
    """
    begin_marker = f"<!-- figures: {name} -->"
    end_marker = "<!-- /figures -->"
    text_before, found_begin, rest = page.partition(begin_marker)
    _, found_end, text_after = rest.partition(end_marker)
    if not found_begin or not found_end:
        raise ValueError(f"the marks {begin_marker} and {end_marker} are missing; add them where the tables belong")
    paragraphs = [caption] if caption else []
    paragraphs.extend(table_as_markdown(table) for table in tables)
    body = "\n\n".join(paragraphs)
    return f"{text_before}{begin_marker}\n\n{body}\n\n{end_marker}{text_after}"
