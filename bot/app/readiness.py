"""Readiness checks shared by `/readyz`, the metrics and `doctor --running`."""

from collections.abc import Iterable, Mapping
from functools import partial
from typing import Any

from bot.adapters.files.source import FileSource
from bot.adapters.http.health import ReadinessCheck
from bot.core.timestamps import format_timestamp
from bot.engine.ports import value_kinds
from bot.engine.ports.clock import Clock
from bot.engine.ports.store import StorePort, StoreUnavailable


def describe_file_error(source: FileSource[Any]) -> str | None:
    """Report an error without its text, which can name hosts and users: `/readyz` requires no token."""
    subject = "the policy" if source.name == "policy" else f"the {source.name} configuration"
    return f"{subject} has an error: see `netdiag doctor`" if source.load_error else None


def file_checks(sources: Iterable[FileSource[Any]]) -> Mapping[str, ReadinessCheck]:

    async def check(source: FileSource[Any]) -> str | None:
        return describe_file_error(source)

    return {source.name.replace(" ", "_"): partial(check, source) for source in sources}


async def find_store_error(store: StorePort, clock: Clock) -> str | None:
    try:
        await store.put_value(value_kinds.HEALTH, "written", {"at": format_timestamp(clock.now())})
    except StoreUnavailable as error:
        return str(error)
    return None
