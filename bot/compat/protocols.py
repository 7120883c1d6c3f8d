"""Completes a program's own implementation of a protocol that has grown since the program was written.

The features that need an added method or parameter find no data, and everything else works as it did.
"""

import inspect
from collections.abc import Callable
from datetime import UTC, datetime
from importlib import import_module
from typing import Any


async def _return_empty_dict(*_args: object, **_kwargs: object) -> dict[str, object]:
    return {}


async def _discard(*_args: object, **_kwargs: object) -> None:
    """The implementation has nowhere to store this."""


async def _fail_probe(_host: object, _variant: object) -> object:
    hosts = import_module("bot.core.hosts.host")  # this module is loaded first, and knows the others only by name
    return hosts.HostFailure(
        cause=hosts.FailureCause.PROTOCOL, reason="the observer cannot run this probe", remedy="Implement run_probe."
    )


async def _read_nothing(host: Any, *_args: object, **_kwargs: object) -> object:
    """A visit without facts. A failure would keep a restart from running."""
    return import_module("bot.core.visit.snapshot").Snapshot(host.name, datetime.now(UTC), 0.0, "", {})


async def _refuse_private_read(_request: object, _account: object) -> object:
    raise import_module("bot.core.errors").RequestError("this bot has no private reads")


async def _refuse_unwatched(*_args: object) -> object:
    raise import_module("bot.core.errors").RequestError("this bot does not watch its applied changes")


def _resolve_nothing(_name: str) -> bool:
    return False


ADDED_METHODS: dict[str, dict[str, Callable[..., object]]] = {
    "bot.adapters.ssh.client_config:Machine": {"resolves": _resolve_nothing},
    "bot.engine.change.context:ObserverPort": {"run_probe": _fail_probe, "visit_with": _read_nothing},
    "bot.engine.ports.operations:Operations": {
        "dismiss": _refuse_unwatched,
        "make_permanent": _refuse_unwatched,
        "read_persistence": _return_empty_dict,
        "read_private": _refuse_private_read,
        "reapply": _refuse_unwatched,
    },
    "bot.engine.ports.store:FleetHistory": {
        "config_changes": _return_empty_dict,
        "events": _return_empty_dict,
        "put_totals": _discard,
        "record_config": _discard,
        "totals": _return_empty_dict,
    },
    "bot.engine.ports.store:StorePort": {"find_value_keys": _return_empty_dict},
}
"""The default for each method that was added to a released protocol."""

ADDED_PARAMETERS = {
    "bot.engine.ports.chat:Notifier": {"post_message": "ended_heading"},
    "bot.engine.ports.operations:Operations": {"list_targets": "account", "revert": "target"},
    "bot.engine.ports.readers:WorkerPool": {"read": "sweep"},
    "bot.engine.ports.store:FleetHistory": {"settings": "include_parts"},
}
"""The optional last parameter that was added to a released method."""


def complete_implementation(implementation: object, protocol: str) -> None:
    # An instance with slots takes no new attributes, so its class gets them.
    owner = implementation if hasattr(implementation, "__dict__") else type(implementation)
    set_attribute = setattr if isinstance(owner, type) else object.__setattr__  # the instance may be frozen

    protocol_module, _, _ = protocol.partition(":")
    for name, default in ADDED_METHODS.get(protocol, {}).items():
        method = getattr(implementation, name, None)
        # A class that derives from the protocol inherits its empty methods.
        if method is None or getattr(method, "__module__", None) == protocol_module:
            set_attribute(owner, name, staticmethod(default))

    for name, parameter in ADDED_PARAMETERS.get(protocol, {}).items():
        method = getattr(owner, name, None)
        if method is not None and not _accepts(method, parameter):
            set_attribute(owner, name, _ignore_argument(method, parameter))


def _accepts(method: Callable[..., object], name: str) -> bool:
    parameters = inspect.signature(method).parameters.values()
    return any(parameter.name == name or parameter.kind is parameter.VAR_POSITIONAL for parameter in parameters)


def _ignore_argument(method: Callable[..., object], name: str) -> Callable[..., object]:
    parameter_count = len(inspect.signature(method).parameters)

    def wrapper(*args: object, **kwargs: object) -> object:
        kwargs.pop(name, None)
        return method(*args[:parameter_count], **kwargs)

    return wrapper
