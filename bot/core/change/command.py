"""Declares the commands that an action may run. The gate's table on a host is generated from these declarations."""

import re
import shlex
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cache
from typing import Literal

from bot.core.change.change import Argv

NUMBER = "0|[1-9][0-9]*"
NAME = "[A-Za-z0-9_][A-Za-z0-9_.@-]*"
ADDRESS = "[0-9]+[.][0-9.]+|[0-9a-fA-F]*:[0-9a-fA-F:.]*"
NETNS_FILE = "(/var)?/run/(docker/)?netns/[A-Za-z0-9_][A-Za-z0-9_.:@+-]*"
"""The mount of a network namespace. Only root can write these directories."""
SECRET_SYSCTL_PATTERN = "secret|_key$"  # noqa: S105 - not a secret
"""Matches the sysctls that hold secrets."""
UNCHANGED = "="
"""In `Command.values`, stands for a value that the command leaves as it is. Any pattern of a rule allows it."""
PLACEHOLDER = re.compile(r"<(?:([a-z-]+):)?([a-z]+(?:\.\.\.)?)>")


@dataclass(frozen=True, slots=True)
class Command:
    """The shape of a command, written like a shell command with placeholders.

    `<key>` is a word or part of one, `<via:gateway>` is "via GATEWAY" or nothing, and `<units...>` is several words,
    which are joined by ";" for validation. `types` has a POSIX extended regular expression for each placeholder that is
    not a number; a value must not match what follows a "!". With `netns`, the command may follow `nsenter -t PID -n`.

    A "change" needs a rule in the host's limits that matches the words of `target` and `values`. There, `<process>` and
    `<container>` stand for their names. An "undo" needs a rule for its `target`, and its `proof`: a precondition and
    its output, which show that the host is in the state that the command restores. A "change" with a proof may also be
    used as an undo.
    """

    role: Literal["read", "change", "undo"]
    template: str
    target: str = ""
    values: str = ""
    proof: tuple[str, str] = ("", "")
    netns: bool = False
    types: Mapping[str, str] = field(default_factory=dict)
    rule: str = ""
    """The name in the rule that allows it, if that is not the name of its action."""

    def list_placeholders(self) -> Mapping[str, str]:
        """The pattern of each placeholder by name, in order. A placeholder with a keyword is optional."""
        patterns = {}
        for keyword, name in PLACEHOLDER.findall(self.template):
            pattern = self.types.get(name, NUMBER)
            patterns[name] = f"({pattern})?" if keyword else pattern
        return patterns

    def match(self, argv: Argv) -> list[str] | None:
        """The values of the placeholders, or None if `argv` has another shape. The gate checks them again."""
        placeholders = list(self.list_placeholders())
        seen: set[str] = set()

        def build_capture_group(name: str) -> str:
            group = f"h{placeholders.index(name)}"
            is_repeated = name in seen
            seen.add(name)
            value_pattern = ".+" if name.endswith("...") else self.types.get(name, NUMBER).partition("!")[0]
            return f"(?P={group})" if is_repeated else f"(?P<{group}>{value_pattern})"

        # Each word ends with NUL, the one character that an argument cannot contain.
        pattern = ""
        for word in split_template(self.template):
            prefix, *placeholder_parts = PLACEHOLDER.split(word)
            word_pattern = re.escape(prefix)
            for keyword, name, suffix in zip(
                placeholder_parts[::3], placeholder_parts[1::3], placeholder_parts[2::3], strict=True
            ):
                if keyword:
                    word_pattern += f"{keyword}\0"
                word_pattern += build_capture_group(name) + re.escape(suffix)
            pattern += f"(?:{word_pattern}\0)"
            if PLACEHOLDER.fullmatch(word):
                pattern += "?"
        argv_match = re.fullmatch(pattern, "\0".join((*argv, "")))
        if argv_match:
            return [(value or "").replace("\0", ";") for value in argv_match.groupdict().values()]
        return None


@cache
def split_template(template: str) -> tuple[str, ...]:
    """Templates contain whole scripts, and shlex reads one character at a time."""
    return tuple(shlex.split(template))


def strip_nsenter(argv: Argv) -> Argv:
    """The command without a prefix that enters a network namespace, through a process or through its mount."""
    match argv:
        case ("nsenter", "-t", _, "-n", *command):
            return tuple(command)
        case ("nsenter", option, *command) if option.startswith("--net="):
            return tuple(command)
    return argv


def write_script_call(script: str, arguments: str = "") -> str:
    """The template that runs a constant shell script."""
    template = f"sh -c {shlex.quote(script)}"
    return f"{template} sh {arguments}" if arguments else template


START_TIME_AWK = r'{ sub(/.*\) /, ""); print $20 }'
"""awk: prints field 22 of /proc/PID/stat, counting from the end of the name, which may contain spaces and brackets."""
IDENTITY_CHECKS = (
    Command("read", "readlink /proc/<pid>/ns/net", types={"pid": f"self|{NUMBER}"}),
    Command("read", f"awk {shlex.quote(START_TIME_AWK)} /proc/<pid>/stat"),
)
"""The checks that a namespace or process is still the same one. Every action may use them."""
