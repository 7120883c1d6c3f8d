"""`netdiag worker`: reads hosts for the sweeps of a bot."""

import asyncio
import signal

from bot.cli import cli
from bot.cli.options import InventoryOption, PlaybooksOption, command_settings, run_coroutine


@cli.command(rich_help_panel="Operate")
def worker(inventory: InventoryOption = None, playbooks: PlaybooksOption = None) -> None:
    """Read hosts for large sweeps of the bot, beside it or on another machine, until stopped.

    Needs the settings, inventory and playbooks of the bot, and a store on PostgreSQL. The bot finds its workers there.

    Example: netdiag worker --inventory /etc/netdiag
    """
    from bot.app.watchdog import report_life  # noqa: PLC0415 - `netdiag --help` needs none of it
    from bot.app.worker import run_worker  # noqa: PLC0415

    chosen = command_settings(inventory=inventory, playbooks=playbooks)

    async def work() -> None:
        stop, reload = asyncio.Event(), asyncio.Event()
        for number, event in ((signal.SIGINT, stop), (signal.SIGTERM, stop), (signal.SIGHUP, reload)):
            asyncio.get_running_loop().add_signal_handler(number, event.set)
        async with asyncio.TaskGroup() as tasks:
            heartbeat = tasks.create_task(report_life())
            await run_worker(chosen, stop, reload)
            heartbeat.cancel()

    run_coroutine(work)
