"""Defines faults that can be caused and removed.

Both directions are idempotent: an active fault can be caused again, and an inactive one can be removed.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any


@dataclass(frozen=True, slots=True)
class ScriptStep:
    """A shell script that runs as root on a host. Except on "switch", it can use the functions of host/load.sh.

    @NET@ and @BACK@ stand for the prefixes of the fleet's networks.
    """

    host: str
    script: str


@dataclass(frozen=True, slots=True)
class SupervisorCommand:
    """A command for the fleet's supervisor, with its arguments. `runtime.COMMANDS` lists them."""

    name: str
    arguments: Mapping[str, Any] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class InjectedFault:
    """A fault in one part of the fleet.

    `host` is where it is visible, and `symptoms` describes the symptoms there. A `harmless` one only looks like a
    fault; netdiag must not report it.
    """

    name: str
    part: str
    host: str
    symptoms: str
    inject: tuple[ScriptStep | SupervisorCommand, ...]
    heal: tuple[ScriptStep | SupervisorCommand, ...]
    harmless: bool = False
