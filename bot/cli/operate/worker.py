"""`netdiag worker`: checks hosts for a bot's sweeps."""

import asyncio
import signal

from bot.cli import cli
from bot.cli.options import InventoryOption, PlaybooksOption, command_settings, run_coroutine


@cli.command(rich_help_panel="Operate")
def worker(inventory: InventoryOption = None, playbooks: PlaybooksOption = None) -> None:
    """Run a worker for large sweeps, on the bot's machine or on another one.

    It needs the bot's settings, inventory and playbooks, and a PostgreSQL store, through which the bot finds it.

    Example: netdiag worker --inventory /etc/netdiag
    """
    from bot.app.watchdog import ping_watchdog  # noqa: PLC0415 - not needed for --help
    from bot.app.worker import run_worker  # noqa: PLC0415

    settings = command_settings(inventory=inventory, playbooks=playbooks)

    async def work() -> None:
        stop = asyncio.Event()
        reload = asyncio.Event()
        for signal_number, event in ((signal.SIGINT, stop), (signal.SIGTERM, stop), (signal.SIGHUP, reload)):
            asyncio.get_running_loop().add_signal_handler(signal_number, event.set)
        async with asyncio.TaskGroup() as tasks:
            watchdog_task = tasks.create_task(ping_watchdog())
            await run_worker(settings, stop, reload)
            watchdog_task.cancel()

    run_coroutine(work)
