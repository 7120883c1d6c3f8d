"""Notifies channels when a configuration error stops a sweep, and when the sweep resumes."""

from bot.core.sweep.sweep import SweepConfig
from bot.core.timestamps import format_timestamp
from bot.engine.ports import value_kinds
from bot.engine.sweep.claimed_run import SweepContext

NOTIFIED_KEY = (value_kinds.SWEEP_STOPPED, "told")
"""The (kind, key) under which the store keeps the channel and message key of each notification."""


async def notify_stopped_sweeps(context: SweepContext, config: SweepConfig) -> bool:
    """Post pending notifications. Returns False if a retry is needed. Raises StoreUnavailable.

    Each one is recorded immediately, so that a failing channel does not cause duplicates in the others.
    """
    if context.notifier is None:
        return True
    message_by_sweep = dict(await context.store.get_value(*NOTIFIED_KEY) or {})
    has_failed = False
    for sweep in config.stopped:
        if not sweep.channel or sweep.name in message_by_sweep:
            continue
        key = f"sweep-stopped:{sweep.name}:{format_timestamp(context.clock.now())}"
        lines = (*sweep.why.split("\n"), "It will resume once its entry is fixed.")
        if await context.notifier.post_message(sweep.channel, key, f"Sweep {sweep.name} is not running", lines) is None:
            has_failed = True
            continue
        message_by_sweep[sweep.name] = [sweep.channel, key]
        await context.store.put_value(*NOTIFIED_KEY, dict(message_by_sweep))
    if context.sweep_config.error_message and not (config.sweeps or config.stopped):
        return False  # the file is unreadable, so the state of the other sweeps is unknown
    for name in sorted(message_by_sweep.keys() - {sweep.name for sweep in config.stopped}):
        channel, key = message_by_sweep[name]
        title = f"Sweep {name} is running again" if name in config.sweeps else f"Sweep {name} is no longer configured"
        if await context.notifier.post_message(channel, key, title, ()) is None:
            has_failed = True
            continue
        del message_by_sweep[name]
        await context.store.put_value(*NOTIFIED_KEY, dict(message_by_sweep))
    return not has_failed
