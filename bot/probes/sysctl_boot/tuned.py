"""Finds the profiles that tuned applies, by following their includes."""

import re
from collections.abc import Sequence

_LINE = re.compile(r"tuned-line (/[^:]*/tuned\.conf):(\d{1,9}):\s*(.*)")
_PROFILE_NAME = re.compile(r"\w[\w.-]*")
_COMMENT_OR_QUOTE = re.compile(r"\s+#.*|\"")
MAX_PROFILES = 50


def list_profile_lines(lines: Sequence[str]) -> dict[str, list[str]]:
    """The settings of each applied profile as "NUMBER:TEXT", by path. A later profile overrides an earlier one."""
    includes: dict[str, list[str]] = {}
    settings: dict[str, list[str]] = {}
    for match in filter(None, map(_LINE.fullmatch, lines)):
        path, number, text = match[1], match[2], _COMMENT_OR_QUOTE.sub("", match[3])
        rows = settings.setdefault(path, [])
        if text.startswith("include"):
            # Both branches of a condition such as ${f:virt_check:A:B} count. A path is a file of variables.
            includes.setdefault(path, []).extend([] if "/" in text else _PROFILE_NAME.findall(text.partition("=")[2]))
        elif not text.startswith("["):
            rows.append(f"{number}:{text}")
    applied: dict[str, list[str]] = {}
    opened: set[str] = set()

    def load(name: str) -> None:
        # A profile in /etc masks the packaged one of the same name, and may include it.
        path = next((path for path in settings if path.endswith(f"/{name}/tuned.conf") and path not in opened), None)
        if path and len(opened) < MAX_PROFILES:
            opened.add(path)
            for included in includes.get(path, ()):
                load(included)
            applied[path] = settings[path]

    for line in lines:
        if line.startswith("tuned-active "):
            for name in line.split()[1:]:
                load(name)
    return applied
