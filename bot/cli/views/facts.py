"""Renders the probes, facts and functions that playbook expressions can use."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from rich.console import ConsoleOptions, Group, RenderableType, RenderResult
from rich.text import Text

from bot.cli.terminal import WIDTH_WHEN_PIPED, create_table, indent_lines
from bot.core.playbook.facts_catalog import Catalog, Fact, describe_sampling, explain_items, format_example


def render_overview(catalog: Catalog) -> RenderableType:
    table = create_table("probe", "question")
    for probe in catalog.probes:
        table.add_row(probe.name, probe.question)
    usage_hint = "`netdiag playbooks facts PROBE` shows a probe's facts. Any other word is used as a search term."
    heading = Text("\nOther variables", style="bold")
    return Group(
        table, heading, _FactList(catalog.given), *_render_names(catalog), Text(f"\n{usage_hint}", style="dim")
    )


def render_probe(selection: Catalog) -> RenderableType:
    (probe,) = selection.probes
    item_note = explain_items(probe.facts)
    return Group(
        Text.assemble((probe.name, "bold"), f": {probe.question}"),
        Text(probe.about),
        Text(describe_sampling(probe)),
        Text(f"{item_note}\n" if item_note else ""),
        _FactList(probe.facts),
        *_render_names(selection),
    )


def render_matches(selection: Catalog) -> RenderableType:
    facts = [fact for probe in selection.probes for fact in probe.facts]
    return Group(_FactList([*facts, *selection.given]), *_render_names(selection))


@dataclass(frozen=True, slots=True)
class _FactList:
    """Facts as paragraphs. When piped, each has a line of its own, for `grep`."""

    facts: Sequence[Fact]

    def __rich_console__(self, _console: object, options: ConsoleOptions) -> RenderResult:
        if options.max_width < WIDTH_WHEN_PIPED:
            yield from map(_make_paragraph, self.facts)
        elif self.facts:
            table = create_table("fact", "type", "unit", "example", "meaning")
            for fact in self.facts:
                table.add_row(fact.path, fact.kind, fact.unit, format_example(fact), fact.about)
            yield table


def _make_paragraph(fact: Fact) -> RenderableType:
    prefix, _, name = fact.path.rpartition(".")
    example = format_example(fact)
    heading = Text.assemble((f"{prefix}.", "dim"), (name, "bold"), (f" = {example}" if example else "", "dim"))
    kind = f"{fact.kind}, {fact.unit}" if fact.unit else fact.kind
    return Group(heading, indent_lines(Text.assemble((f"{kind}: ", "cyan"), fact.about), 2))


def _render_names(catalog: Catalog) -> Iterator[RenderableType]:
    parts = (
        ("Functions", "\n".join(catalog.functions.values())),
        ("Keys for sysctl()", " ".join(catalog.sysctls)),
        ("Counters for delta(), rate() and counter() (these vary by kernel)", " ".join(catalog.counters)),
    )
    for title, text in parts:
        if text:
            yield Text(f"\n{title}", style="bold")
            yield indent_lines(Text(text))
