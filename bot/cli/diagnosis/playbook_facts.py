"""`netdiag playbooks facts`: lists the facts that playbook expressions can use."""

from collections.abc import Sequence
from dataclasses import asdict
from enum import StrEnum
from typing import Annotated

import typer

from bot import probes
from bot.adapters.files.playbooks.fact_examples import read_fact_examples
from bot.cli import terminal
from bot.cli.views.facts import render_matches, render_overview, render_probe
from bot.core.docs.facts_page import render_facts_page
from bot.core.playbook.facts_catalog import choose_probe, make_catalog, search_catalog


class FactsFormat(StrEnum):
    """How the facts are printed."""

    TEXT = "text"
    JSON = "json"
    MARKDOWN = "markdown"


def _complete_probe(incomplete: str) -> Sequence[tuple[str, str]]:
    return [(name, probe.question) for name, probe in probes.catalog().items() if name.startswith(incomplete)]


def show_facts(
    words: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="PROBE|WORD",
            help="A probe, or search terms. Default: list the probes.",
            autocompletion=_complete_probe,
        ),
    ] = None,
    output: Annotated[FactsFormat, typer.Option("--format", help="Output format.")] = FactsFormat.TEXT,
) -> None:
    """Show the facts, functions, sysctls and counters that playbook expressions can use.

    To collect anything else, write your own probe: see `netdiag manual extending`.

    Examples:
      netdiag playbooks facts
      netdiag playbooks facts listen_queues
      netdiag playbooks facts mtu
    """
    full_catalog = make_catalog(probes.catalog(), read_fact_examples())
    if not words:
        selection = full_catalog
        rendered = render_overview(full_catalog)
    elif len(words) == 1 and words[0] in probes.catalog():
        selection = choose_probe(full_catalog, words[0])
        rendered = render_probe(selection)
    else:
        selection = search_catalog(full_catalog, words)
        rendered = render_matches(selection)
    if output is FactsFormat.JSON:
        terminal.print_json(asdict(selection), ensure_ascii=False)
    elif output is FactsFormat.MARKDOWN:
        terminal.print_file(render_facts_page(selection))
    else:
        terminal.stdout().print(rendered)
