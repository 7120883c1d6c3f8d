"""Renders blocks as the plain text that a reader would see."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

Part = Mapping[str, Any]
RenderLeaf = Callable[[Part], str]


def read_text(leaf: Part) -> str:
    """The text of an element that contains no others. A date has its fallback, and a mention has none."""
    return str(leaf.get("text", leaf.get("fallback", "")))


def render_plain_text(blocks: Iterable[Part], render_leaf: RenderLeaf = read_text) -> list[str]:
    """One string for each paragraph, list item, table row or row of buttons."""
    return [line for block in blocks for line in _render_paragraphs(block, render_leaf)]


def _render_paragraphs(part: Part, render_leaf: RenderLeaf) -> Iterator[str]:
    children = part.get("elements", ())
    if part["type"] == "rich_text":
        yield from render_plain_text(children, render_leaf)
    elif part["type"] == "rich_text_list":
        for number, item in enumerate(children, part.get("offset", 0) + 1):
            marker = f"{number}." if part["style"] == "ordered" else "•"
            indent = "  " * part.get("indent", 0)
            yield f"{indent}{marker} {_render_inline(item, render_leaf)}"
    elif part["type"] == "rich_text_preformatted":
        yield "\n".join(f"    {line}" for line in _render_inline(part, render_leaf).split("\n"))
    elif part["type"] == "actions":
        yield " ".join(f"[{_render_inline(child, render_leaf)}]" for child in children)
    elif part["type"] == "context":
        yield " · ".join(_render_inline(child, render_leaf) for child in children)
    elif part["type"] == "table":
        for row in part["rows"]:
            yield " | ".join(_render_inline(cell, render_leaf) for cell in row)
    elif text := _render_inline(part, render_leaf):
        yield text


def _render_inline(part: Part, render_leaf: RenderLeaf) -> str:
    if isinstance(part.get("text"), Mapping):
        return _render_inline(part["text"], render_leaf)
    if "elements" in part:
        return "".join(_render_inline(child, render_leaf) for child in part["elements"])
    return render_leaf(part)
