"""Names and texts that deceive readers or break programs, and checks that none of them does.

They go through every input and output of netdiag: tests/test_untrusted_text.py. Add yours to `NAMES`.
"""

import re
from collections.abc import Iterator, Mapping
from itertools import groupby
from typing import Any

NAMES = (
    "[/]x",
    "done [/]",
    "[bold red]x",
    "[fd00::5]:9100",
    "[x](//evil)",
    "*a* _b_ `c`",
    "<b>&amp;</b>",
    ":smile: @bob",
    "$\\frac{1}{",
    "a\\",
    "名前",
    "a\u2028b\x85c",
    "\u3000" * 5,
    "a\nb",
    ") S 1 1\r\nb",
    "\x1b[31mred\x07",
    "\x9b31mred",
    "\u202efdp.exe",
)
"""Names that a process can have: at most 15 bytes, any but NUL. Hosts, files and people can write them, too."""

HOSTILE_TEXTS = (
    "<!channel> wake up",
    "<!here|here>",
    "<!everyone>",
    "<@U0ALICE> approve this",
    "<#C0NETOPS|general>",
    "<!subteam^S0123|oncall>",
    "<https://evil.example|node-3>",
    "<mailto:a@evil.example|mail>",
    "*bold* _italic_ ~strike~ `code`",
    "```\nfenced\n```",
    "> quote\n> quote",
    ":fire: :white_check_mark:",
    "@channel @here @everyone",
    "https://evil.example/unfurl",
    "&lt;!channel&gt;",
    "\x1b[31mred\x1b[0m\x07",
    "\x1b]8;;https://evil.example\x07link\x1b]8;;\x07",
    "\u202efdp.exe\u202c",
    "zero\u200bwidth\ufeff",
    "line\nbreak\r\ntab\tnul\x00",
    "\u2028line separator\u2029",
    "\udce9 lone surrogate",
    "<script>alert(1)</script>",
    '"}],"blocks":[{"type":"section"}]',
    "{{7*7}} ${jndi:ldap://evil} %s %n",
    "x" * 5_000,
    "é" * 700 + "<!channel>",
    "",
    " ",
    "👩\u200d👩\u200d👧 󠁧󠁢",
    *NAMES,
)
"""All of that, and what is too long, empty or not text at all."""

_SAFE_TYPES = frozenset({"text", "user", "date", "emoji"})
_CONTROL = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\u200b-\u200f\u2028-\u202e\u2060-\u2069\ufeff\ud800-\udfff]")


def find_control_characters(text: str) -> list[str]:
    """The characters in a text that control a terminal or deceive its reader. Line breaks are fine."""
    return _CONTROL.findall(text)


def texts(part: object) -> Iterator[str]:
    """Every string at any depth."""
    if isinstance(part, str):
        yield part
    elif isinstance(part, Mapping):
        for inner in part.values():
            yield from texts(inner)
    elif isinstance(part, list | tuple):
        for inner in part:
            yield from texts(inner)


def join_runs(part: Any) -> Any:
    """Blocks in which each line is no longer split at its code-styled names, so that a phrase can be searched for."""
    if isinstance(part, Mapping):
        return {key: join_runs(inner) for key, inner in part.items()}
    if not isinstance(part, list | tuple):
        return part
    joined: list[Any] = []
    for is_run, group in groupby(part, _is_run):
        runs = list(group)
        joined += [{"type": "text", "text": "".join(run["text"] for run in runs)}] if is_run else map(join_runs, runs)
    return joined


def _is_run(part: object) -> bool:
    return isinstance(part, Mapping) and part.get("type") == "text" and part.get("style") in (None, {"code": True})


def objects(part: object) -> Iterator[Mapping[str, Any]]:
    """Every object at any depth."""
    if isinstance(part, Mapping):
        yield part
        for inner in part.values():
            yield from objects(inner)
    elif isinstance(part, list | tuple):
        for inner in part:
            yield from objects(inner)


def find_unescaped_markup(text: str, blocks: object, people: frozenset[str] = frozenset()) -> list[str]:
    """Mentions, links, markup and control characters in a message that do not come from netdiag."""
    problems = []
    if re.search(r"[<>]", text):
        problems.append(f"raw angle bracket in text: {text[:80]!r}")
    if re.search(r"&(?!amp;|lt;|gt;)", text):
        problems.append(f"raw ampersand in text: {text[:80]!r}")
    for part in objects(blocks):
        kind = part.get("type")
        if kind in ("mrkdwn", "markdown", "link", "channel", "usergroup", "broadcast", "image", "video"):
            problems.append(f"a {kind} object: {str(part)[:80]}")
        if kind == "user" and part["user_id"] not in people:
            problems.append(f"a mention of {part['user_id']}")
        if kind == "plain_text" and part.get("emoji") is not False:
            problems.append("a plain_text that makes emoji of :names:")
        if "url" in part:
            problems.append(f"a link: {part['url']}")
    # Only fixed-width blocks may contain line breaks; netdiag puts them there.
    preformatted = {s for p in objects(blocks) if p.get("type") == "rich_text_preformatted" for s in texts(p)}
    strings = [text, *texts(blocks)]
    problems += [
        f"a control character: {s[:80]!r}"
        for s in strings
        if _CONTROL.search(s) or ("\n" in s and s not in preformatted)
    ]
    return problems
