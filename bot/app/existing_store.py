"""Opens the store that a command looks into, and none that was left in a home directory by mistake."""

from bot.adapters.store import Store
from bot.adapters.store.find import leftover_error
from bot.app.this_machine import SystemClock
from bot.settings import Settings


async def open_existing_store(settings: Settings) -> Store:
    """Open the store of the settings. Raises NoStore if there is none, and ConfigError."""
    refuse_leftover(settings)
    return await Store.open(settings.state, SystemClock(), url=settings.store, create=False)


def refuse_leftover(settings: Settings) -> None:
    """Raise NoStore if nobody named or used the store of the settings, and this machine has another one."""
    if not settings.names_store and (error := leftover_error(settings.state)):
        raise error
