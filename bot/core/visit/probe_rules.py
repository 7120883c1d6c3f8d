"""Checks the rules that every probe follows, including those of plugins: it writes nothing and is documented."""

import ast
import inspect
import re
import textwrap
from collections.abc import Iterator
from functools import lru_cache
from itertools import pairwise
from typing import Any, get_args

from bot.core.visit.probe import Facts, Probe

_MODIFYING_COMMANDS = re.compile(
    r"\b(sysctl\s+(-w|\S+=)|modprobe(?!\.d\b)|insmod|conntrack\s+-[DFU]|ss\s[^|;\n]*(-K|--kill)\b"
    r"|(?<!/etc/)(?<!/etc/sysconfig/)ipvsadm(?!\s+-Ln\s+--timeout\b)"  # those in /etc are saved tables
    r"|tc\s[^|;\n]*\b(add|del|replace|change)\b|ip\s[^|;\n]*\b(set|add|del|delete|flush|replace|change)\b"
    r"|(?<!nf-call-)ip6?tables(?!\S*-save\b|\|)|ethtool\s+-[A-RT-Z]"  # before `|`, it has no arguments
    r"|nft\s[^|;\n]*\b(add|create|insert|replace|delete|destroy|flush|reset|rename)\b"
    r"|nft\s([^|;\n]*\s)?(-\w*f|--file)\b"
    r"|systemctl\s+(start|stop|restart|reload|kill|mask|enable|disable)|pkill|killall|reboot|rm\s|mv\s|cp\s|tee\b"
    r'|kill\s(?!"\$timer"|-KILL 0[;\n])'  # an unprivileged script's time limit ends only its own processes
    r"|dd\s[^|;\n]*\bof=|touch\s|(mkdir|chmod|chown|truncate|tcpdump|nstat)\b)"
)
"""Commands that a visit must never contain, because they change the host or load kernel modules."""
_IPVS_IS_LOADED = "[ -e /proc/net/ip_vs ] || exit"
_IPVS_LISTING = re.compile(r"ipvsadm -[LS]nc?(?=\s)")
"""These only read, but they load the kernel module unless the script has checked for it."""
_NAME = re.compile(r"[a-z][a-z0-9_]*")


@lru_cache(1_000)
def find_host_change(script: str) -> str:
    """The first command in a script that would change the host, or ""."""
    if _IPVS_IS_LOADED in script:
        script = _IPVS_LISTING.sub("", script)
    match = _MODIFYING_COMMANDS.search(script)
    return match[0].strip() if match else ""


def list_probe_problems(probe: Probe[Any]) -> Iterator[str]:
    if not _NAME.fullmatch(probe.name):
        yield f'"{probe.name}" is not a valid name: use lower-case letters, digits and _'
    if not probe.question:
        yield "it has no `question`"
    texts = (probe.script, probe.gather.extra_script, probe.gather.awk) if probe.gather else (probe.script,)
    if command := find_host_change("\n".join(texts)):
        yield f"it would change the host: {command}"
    for model in list_models(probe.facts):
        yield from (f"{model.__name__}.{field} has no docstring" for field in list_undocumented_fields(model))


def list_models(model: type[Facts]) -> Iterator[type[Facts]]:
    pending_types: list[Any] = [model]
    seen = set[Any]()
    while pending_types:
        annotation = pending_types.pop()
        if annotation in seen:
            continue
        seen.add(annotation)
        if isinstance(annotation, type) and issubclass(annotation, Facts):
            yield annotation
            pending_types += [field.annotation for field in annotation.model_fields.values()]
        pending_types += get_args(annotation)


def list_undocumented_fields(model: type[Facts]) -> Iterator[str]:
    """The fields of a model that have no docstring. Raises OSError if there is no source to read."""
    (class_node,) = ast.parse(textwrap.dedent(inspect.getsource(model))).body
    assert isinstance(class_node, ast.ClassDef)
    for field, next_statement in pairwise([*class_node.body, None]):
        if isinstance(field, ast.AnnAssign) and not isinstance(next_statement, ast.Expr):
            yield ast.unparse(field.target)
