"""Gives the bot a stable name, so that it can find its own unfinished work after a restart."""

import fcntl
import os
import socket
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from itertools import count
from pathlib import Path

from bot.adapters.store.state_dir import open_or_create


@contextmanager
def hold_bot_name(state: Path) -> Iterator[str]:
    """A name that the next bot in this state directory reuses, but that no two bots hold at once.

    It comes from a locked file, and the kernel releases the lock when the process exits. The file's mtime distinguishes
    containers on different machines that share a host name.
    """
    hostname = socket.gethostname()
    with ExitStack() as stack:
        name = f"{hostname}:{os.getpid()}:{os.urandom(8).hex()}"
        # Without a writable directory or file locks, the bot gets a new name at each start.
        with suppress(OSError):
            for number in count(1):
                fd = open_or_create(state / f"bot-{number}.lock", os.O_RDONLY, 0o600)
                stack.callback(os.close, fd)
                with suppress(BlockingIOError):  # another bot has this name
                    fcntl.flock(fd, fcntl.LOCK_EX | fcntl.LOCK_NB)
                    stat = os.fstat(fd)
                    name = f"{hostname}:{stat.st_ino}:{stat.st_mtime_ns}"
                    break
        yield name
