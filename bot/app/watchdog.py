"""Sends watchdog pings to systemd, which restarts a hung bot (`WatchdogSec` in the unit)."""

import asyncio
import os
import socket
from collections.abc import Mapping
from contextlib import suppress

WATCHDOG_PING = b"WATCHDOG=1"


async def ping_watchdog(environ: Mapping[str, str] = os.environ) -> None:
    """Ping until cancelled, if systemd requests it (sd_notify(3)). The pings stop if the event loop hangs."""
    address = environ.get("NOTIFY_SOCKET", "")
    timeout_usec = environ.get("WATCHDOG_USEC", "")
    pid = str(os.getpid())
    is_for_this_process = environ.get("WATCHDOG_PID", pid) == pid
    if not address or not timeout_usec.isdecimal() or not is_for_this_process:
        return
    # A leading "@" denotes the abstract socket namespace.
    socket_path = f"\0{address[1:]}" if address.startswith("@") else address
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as sock:
        sock.setblocking(False)
        while True:
            with suppress(OSError):  # the next ping may succeed
                sock.sendto(WATCHDOG_PING, socket_path)
            await asyncio.sleep(int(timeout_usec) / 1e6 / 3)
