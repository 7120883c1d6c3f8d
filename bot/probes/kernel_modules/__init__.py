"""Reads whether the kernel modules that `module.load` allows can be loaded, without loading any."""

from collections.abc import Sequence

from bot.core.visit.probe import Facts, JoinedFacts, ParseError, Probe, Reading
from bot.core.visit.scripts import read_script
from bot.probes._shared.text import require_tools

MODULES = ("vhost_net", "br_netfilter", "tcp_bbr", "sch_fq", "8021q", "bonding")
STATES = frozenset({"loaded", "builtin", "missing", "disabled", "blocked", "loadable"})

MODULE_STATE = read_script(__name__, "module_state.sh")
"""sh: defines `module_state NAME`, which prints one of STATES."""


class KernelModulesFacts(Facts):
    """Kernel modules that netdiag can load."""

    states: dict[str, str]
    """State by module name: "loadable", "loaded", "builtin", "missing" (not installed for the running kernel),
    "disabled" (the kernel or the container does not allow loading modules) or "blocked" (by an `install` rule in
    /etc/modprobe.d)."""


def parse(readings: Sequence[Reading], _other_facts: JoinedFacts) -> KernelModulesFacts:
    """Parse one `NAME STATE` line for each module. Raises ParseError."""
    states = {}
    for line in readings[-1].text.splitlines():
        name, _, state = line.partition(" ")
        if name not in MODULES or state not in STATES:
            raise ParseError(f"expected a module and its state, got {line[:60]!r}")
        states[name] = state
    if len(states) < len(MODULES):
        raise ParseError(f"expected {len(MODULES)} modules, got {len(states)}")
    return KernelModulesFacts(states=states)


PROBE = Probe(
    name="kernel_modules",
    question="Which of the kernel modules that netdiag may load are loaded, and which cannot be?",
    script=require_tools("grep")
    + MODULE_STATE
    + f'for module in {" ".join(MODULES)}; do echo "$module $(module_state "$module")"; done\n',
    parse=parse,
    facts=KernelModulesFacts,
)
