"""Reads what `container_engine` reads, and notices a Podman whose containers have all exited. Sweeps do not run it."""

from dataclasses import replace

from bot.core.visit.scripts import read_script
from bot.probes import container_engine

_PREPARE = read_script(__name__, "prepare.sh", FIND_ENGINES=container_engine.GATHER.extra_script)

PROBE = replace(
    container_engine.PROBE,
    name="container_states",
    question="Which containers have exited, and how?",
    script=_PREPARE + container_engine.SCRIPT,
    gather=None,
    optional=False,
)
