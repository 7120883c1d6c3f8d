"""Wires netdiag together (the composition root): the only package that passes adapters to the engine.

Names are imported on first use, so that `netdiag diagnose` can start its visits before the store and the engine load.
"""

from importlib import import_module
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from bot.app.audit_log import open_audit_log
    from bot.app.commands import (
        check_expectations,
        check_hosts,
        draw_history,
        read_audit_export,
        read_kill_switch,
        set_or_clear_kill_switch,
        verify_audit_log,
    )
    from bot.app.system import SystemClock, terminal_actor
    from bot.app.wiring import App, open_app

__all__ = [
    "App",
    "SystemClock",
    "check_expectations",
    "check_hosts",
    "draw_history",
    "open_app",
    "open_audit_log",
    "read_audit_export",
    "read_kill_switch",
    "set_or_clear_kill_switch",
    "terminal_actor",
    "verify_audit_log",
]


def __getattr__(name: str) -> Any:
    if name in __all__:
        for module in ("system", "audit_log", "commands", "wiring"):
            if value := vars(import_module(f"{__name__}.{module}")).get(name):
                return value
    raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
