"""Opens an existing store for a command, refusing one that was created in a home directory by accident."""

from bot.adapters.store import Store
from bot.adapters.store.find import leftover_error
from bot.app.system import SystemClock
from bot.settings import Settings


async def open_existing_store(settings: Settings) -> Store:
    """Raises NoStore if there is none, or ConfigError."""
    reject_stray_store(settings)
    return await Store.open(settings.state, SystemClock(), url=settings.store, create=False)


def reject_stray_store(settings: Settings) -> None:
    """Raise NoStore if the default store has never been used and this machine has another one."""
    if not settings.names_store and (error := leftover_error(settings.state)):
        raise error
