"""Runs a local program within limits of time and output."""

import os
import signal
import time
from collections.abc import Sequence
from contextlib import suppress
from selectors import EVENT_READ, DefaultSelector
from subprocess import DEVNULL, PIPE, Popen, TimeoutExpired
from typing import Any


class TooMuchOutput(Exception):
    """The program printed more than the limit, counting stdout and stderr together."""


def run_limited(argv: Sequence[str], seconds: float, max_bytes: int, **options: Any) -> tuple[int, bytes, bytes]:
    """The exit status, stdout and stderr. Raises OSError, TimeoutExpired or TooMuchOutput.

    The program gets its own session: it cannot prompt on the terminal, and its children are killed with it.
    """
    with Popen(argv, stdin=DEVNULL, stdout=PIPE, stderr=PIPE, start_new_session=True, **options) as process:
        try:
            return _collect(process, seconds, max_bytes)
        except BaseException:
            with suppress(ProcessLookupError, PermissionError):
                os.killpg(process.pid, signal.SIGKILL)
            raise


def _collect(process: Any, seconds: float, max_bytes: int) -> tuple[int, bytes, bytes]:
    deadline = time.monotonic() + seconds
    with DefaultSelector() as selector:
        out, err = (selector.register(pipe, EVENT_READ, bytearray()) for pipe in (process.stdout, process.stderr))
        while pipes := selector.get_map():
            ready = selector.select(0.05)
            if not ready and out.fd not in pipes and process.poll() is not None:
                break  # a daemon that the program started, such as an SSH master, keeps stderr open
            for key, _ in ready:
                data = os.read(key.fd, 1 << 16)
                key.data.extend(data)
                if not data:
                    selector.unregister(key.fd)
            if len(out.data) + len(err.data) > max_bytes:
                raise TooMuchOutput
            if time.monotonic() > deadline:
                raise TimeoutExpired(process.args, seconds)
    return process.wait(deadline - time.monotonic()), bytes(out.data), bytes(err.data)
