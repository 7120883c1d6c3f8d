"""Reads the sysctls that a change names. It runs only when such a change is about to be proposed, or is in effect.

Unlike `sysctl_net`, it is not limited to a list of keys.
"""

import re
from collections.abc import Iterable, Sequence

from bot.core.change.command import SECRET_SYSCTL_PATTERN
from bot.core.sysctl_key import swap_separators
from bot.core.visit.probe import Facts, Gather, JoinedFacts, Probe, Reading, Scope
from bot.core.visit.program import with_parameters
from bot.core.visit.scripts import read_script
from bot.probes._shared.text import require_evidence, require_tools, split_by_namespace
from bot.probes.sysctl_net import EXPECTED_FORMAT, SYSCTL_ROOT, parse_setting

ALL_NAMESPACES = "0"
"""Stands for every namespace in a list of ids."""
FILE_MAX = "fs.file-max"
_NAME = "[A-Za-z0-9_-]{1,64}"
ALLOWED_KEY_PATTERN = re.compile(
    rf"net(\.{_NAME}){{2,8}}|net\.[a-z0-9]+\.(conf|neigh)\.{_NAME}(/{_NAME})+\.{_NAME}|{re.escape(FILE_MAX)}"
)
"""The keys that netdiag may read and set, unless they are secret."""


class SysctlKeysFacts(Facts):
    """The sysctls that a change names."""

    namespaces: dict[str, dict[str, str]]
    """Values by namespace id and dotted key, with single spaces. Keys that are missing or read-only are left out."""


def is_secret(key: str) -> bool:
    return bool(re.search(SECRET_SYSCTL_PATTERN, key))


def build_sysctl_probe(keys: Iterable[str], namespaces: Iterable[str]) -> Probe[SysctlKeysFacts]:
    """Return a probe that reads these keys in the host's namespace, and in the namespaces with these ids."""
    paths = (
        SYSCTL_ROOT + swap_separators(key) for key in keys if ALLOWED_KEY_PATTERN.fullmatch(key) and not is_secret(key)
    )
    ids = (netns for netns in namespaces if netns.isascii() and netns.isdecimal())
    return with_parameters(PROBE, sysctl_paths=" ".join(dict.fromkeys(paths)), sysctl_namespaces=" ".join(ids))


def parse(readings: Sequence[Reading], other_facts: JoinedFacts) -> SysctlKeysFacts:
    """Parse `in NAMESPACE` lines, each followed by `PATH:VALUE` lines. Raises ParseError."""
    require_evidence(other_facts, "netns")
    by_namespace = split_by_namespace(readings[-1].text, EXPECTED_FORMAT)
    return SysctlKeysFacts(
        namespaces={netns: dict(map(parse_setting, lines.splitlines())) for netns, lines in by_namespace.items()}
    )


PROBE = Probe(
    name="sysctl_keys",
    question="What is the current value of this sysctl?",
    script=require_tools("find", "grep") + read_script(__name__, "read.sh"),
    parse=parse,
    facts=SysctlKeysFacts,
    scope=Scope.NETNS,
    timeout=10.0,
    after=("netns",),
    gather=Gather((), awk=read_script(__name__, "gather.awk")),
)
