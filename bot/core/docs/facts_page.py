"""Renders the manual's reference of the facts and functions that expressions can use."""

from collections.abc import Iterator, Sequence

from bot.core.cel.functions import FUNCTIONS
from bot.core.docs.markdown import format_code, format_code_list, format_prose, format_table
from bot.core.playbook import facts_catalog
from bot.core.playbook.facts_catalog import Catalog, Fact, ProbeFacts

NOTICE = "<!-- made by `netdiag playbooks facts --format markdown`: edit the probe, not this page -->"
_INTRODUCTION = """\
# Facts

This page lists the data that [playbook](playbooks.md) expressions can use. To search it in a terminal, run
`netdiag playbooks facts mtu`.

In a path, `[]` stands for any item of a list, and `[key]` for any entry of a map. For example, with
`each: listen_queues.listeners` and `as: q`, write `q.port` for `listeners[].port`. The examples come from recorded
hosts. Unless stated otherwise, `null` means that the value could not be read.
"""


def render_facts_page(catalog: Catalog) -> str:
    probe_rows = [(f"[{probe.name}](#{probe.name})", format_prose(probe.question)) for probe in catalog.probes]
    lines = [NOTICE, "", *_INTRODUCTION.splitlines(), ""]
    lines += format_table(("Probe", "Question"), probe_rows)
    lines += ["", "## Other variables", ""]
    lines += format_table(("Name", "Type", "Meaning"), map(_make_row, catalog.given))
    lines += _render_functions(catalog)
    for probe in catalog.probes:
        lines += ["", *_render_probe(probe)]
    return "\n".join(lines) + "\n"


def _render_functions(catalog: Catalog) -> Iterator[str]:
    yield from ("", "## Functions", "")
    for function in FUNCTIONS:
        yield f"- {format_code(function.signature)}: {format_prose(facts_catalog.describe_function(function))}"
    yield from ("", f"Keys for `sysctl`: {format_code_list(catalog.sysctls)}.")
    yield from ("", f"Counters for `delta`, `rate` and `counter`: {format_code_list(catalog.counters)}.")
    yield "The available counters depend on the kernel version."


def _render_probe(probe: ProbeFacts) -> Iterator[str]:
    yield from (f"## {probe.name}", "", f"{format_prose(probe.question)} {format_prose(probe.about)}")
    yield from (format_prose(facts_catalog.describe_sampling(probe)), "")
    yield from format_table(
        ("Fact", "Type", "Meaning", "Example"), (_make_row(fact, f"{probe.name}.") for fact in probe.facts)
    )


def _make_row(fact: Fact, prefix: str = "") -> Sequence[str]:
    kind = f"{fact.kind}, {fact.unit}" if fact.unit else fact.kind
    row = (format_code(fact.path.removeprefix(prefix)), kind, format_prose(fact.about))
    example = facts_catalog.format_example(fact)
    if prefix:
        return (*row, format_code(example) if example else "")
    return row
