"""Runs programs one after another in an open shell, over an SSH channel or a local pipe."""

import asyncio
import os
from collections.abc import Callable
from functools import lru_cache
from math import inf
from time import monotonic

from bot.adapters.ssh.frame import OutputFrame, wrap_program, wrap_upload
from bot.adapters.ssh.sudo import CONFINEMENT, SudoRefusal, explain_confinement
from bot.core.gate.requests import PROTOCOL_VERSION, format_script_request
from bot.core.text import sanitize_text
from bot.core.visit.program import CACHE_MARKER

NO_SUDO = "not root: set sudo: true for this host"

_STDERR_TAIL_BYTES = 4096
_MAX_STDERR_BYTES = 1_048_576

# `cd /` keeps no file system busy. System tools are often only on root's PATH.
_SETUP = b"cd /; PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin; export PATH\n"
HELLO = 'id -u; echo "${BASH_VERSION:+$(command -v head)}"\n' + CONFINEMENT
_BULK_MIN_BYTES = 2048
"""Programs of this many bytes or more are read by head(1) if the shell reads byte by byte."""
_MAX_BANNER_BYTES = 65_536
"""Bytes that a login shell may print before `sh` starts, from a .bashrc for example."""
_CACHE_VARIABLES = ("kept_1", "kept_2", "kept_3")
"""Shell variables that cache the reusable parts of programs."""
_MAX_CACHE_MARKER_OFFSET = 4096
"""The reusable part of a program starts within this many characters."""


@lru_cache(maxsize=16)
def _intern(text: str) -> str:
    """Intern the text, because thousands of shells cache the same one."""
    return text


class ShellDialogue:
    """Runs one program at a time. The shell is unusable after unexpected output, and once it has exited."""

    def __init__(self, *, gate: bool = False) -> None:
        self._gate = gate
        self.ended = False
        self.has_stray_output = False
        self.sent = False
        """Whether a program was sent to the shell. From then on it may have run."""
        self.hung = False
        self.uploaded = False
        """Whether the latest program needed an upload of its reusable part."""
        self.pending_size = 0
        """The length of the latest program until the shell starts it, and 0 from then on."""
        self.confinement: SudoRefusal | None = None
        self.next_check = 0.0
        """The time of the next call of `check`. Deadlines after it need no timer yet."""
        self._last_output_at = 0.0
        self._reads_byte_by_byte = False
        self._text_by_variable: dict[str, str] = {}
        """The contents of the shell's variables, least recently used first."""
        self._frame: OutputFrame | None = None
        self._stderr = bytearray()
        self._stderr_bytes = 0
        self._waiter: asyncio.Future[None] | None = None

    @property
    def usable(self) -> bool:
        return not (self.ended or self.has_stray_output or self._frame is not None)

    @property
    def stderr_message(self) -> str:
        lines = bytes(self._stderr).decode("utf-8", "replace").split("\n")
        return sanitize_text(next((line.strip() for line in reversed(lines) if line.strip()), ""))

    def feed_stdout(self, data: bytes) -> None:
        self._last_output_at = monotonic()
        self.pending_size = 0
        if self._frame is None:
            self.has_stray_output = True
            return
        self._frame.feed(data)
        if self._frame.finished:
            self._wake_waiter()

    def feed_stderr(self, data: bytes) -> None:
        self._last_output_at = monotonic()
        self._stderr += data[-_STDERR_TAIL_BYTES:]
        del self._stderr[:-_STDERR_TAIL_BYTES]
        self._stderr_bytes += len(data)
        if self._frame is not None and self._stderr_bytes > _MAX_STDERR_BYTES:
            self._frame.overflow()
            self._wake_waiter()

    def end(self) -> None:
        self.ended = True
        self._wake_waiter()

    def check(self) -> None:
        """Abandon the program if its deadline has passed; otherwise set a timer."""
        self.next_check = 0.0
        self._wake_waiter()

    async def handshake(self, write: Callable[[bytes], None]) -> int | None:
        """The user id that the new shell runs as, or None if no working shell answers."""
        preamble = b"" if self._gate else _SETUP
        program = format_script_request("hello") if self._gate else HELLO
        frame = await self.run(
            lambda data: write(preamble + data), program, max_bytes=4096, banner_bytes=_MAX_BANNER_BYTES
        )
        lines = frame.stdout.split(b"\n")
        uid_text = lines[0]
        # Only bash, which reads its input byte by byte, prints the path of head(1) here.
        head_path = lines[1] if len(lines) > 1 else b""
        self.confinement = explain_confinement(lines)
        self._reads_byte_by_byte = bool(head_path.strip())
        return int(uid_text) if frame.status == 0 and uid_text.isdigit() else None

    async def run(
        self,
        write: Callable[[bytes], None],
        program: str,
        *,
        max_bytes: int,
        banner_bytes: int = 0,
        until: float = inf,
        idle_timeout: float = 0,
    ) -> OutputFrame:
        """Run a program. If the shell ends first, the frame is not `finished`.

        Raises TimeoutError at the time `until`, and if the program prints nothing for `idle_timeout` seconds. Then, and
        if this call is cancelled, the dialogue is unusable: the program may still be running.
        """
        nonce = os.urandom(16).hex()
        self._frame = frame = OutputFrame(nonce, max_bytes, banner_bytes)
        self._stderr_bytes = 0
        self.sent = True
        split_at = program.find(CACHE_MARKER, 0, _MAX_CACHE_MARKER_OFFSET)
        reusable_part = _intern(program[split_at:]) if split_at >= 0 else ""
        cache_variable = ""
        self.uploaded = False
        if reusable_part:
            cache_variable = self._find_cached(reusable_part) or self._upload(write, reusable_part, nonce)
            program = program[:split_at]
        self.pending_size = len(program)
        if self._gate:
            write(f"{nonce}\t{PROTOCOL_VERSION}\t{program}\n".encode())
        else:
            write(
                wrap_program(
                    program,
                    nonce,
                    bulk=self._reads_byte_by_byte and len(program) >= _BULK_MIN_BYTES,
                    rest=cache_variable,
                )
            )
        self._last_output_at = monotonic()
        while not (frame.finished or self.ended):
            await self._wait(until, self._last_output_at + (idle_timeout or inf))
        if frame.status is not None and not self.has_stray_output:
            self._frame = None
        if frame.status == 0 and cache_variable and cache_variable not in self._text_by_variable:
            self._text_by_variable[cache_variable] = reusable_part
        return frame

    def _find_cached(self, text: str) -> str:
        name = next((name for name, cached in self._text_by_variable.items() if cached == text), "")
        if name:
            self._text_by_variable[name] = self._text_by_variable.pop(name)  # now the latest
        return name

    def _upload(self, write: Callable[[bytes], None], text: str, nonce: str) -> str:
        """Store a text in the least recently used variable. It counts as cached once a program has run with it."""
        if len(self._text_by_variable) == len(_CACHE_VARIABLES):
            del self._text_by_variable[next(iter(self._text_by_variable))]
        name = next(name for name in _CACHE_VARIABLES if name not in self._text_by_variable)
        write(wrap_upload(name, text, nonce, bulk=self._reads_byte_by_byte and len(text) >= _BULK_MIN_BYTES))
        self.uploaded = True
        return name

    @property
    def partial_stdout(self) -> bytes:
        return self._frame.partial_stdout() if self._frame is not None else b""

    async def _wait(self, until: float, idle_deadline: float) -> None:
        """Wait for the end of the output or the next deadline check. Raises TimeoutError if it is already due."""
        now = monotonic()
        next_deadline = min(until, idle_deadline)
        if now >= next_deadline:
            self.hung = now < until
            raise TimeoutError
        loop = asyncio.get_running_loop()
        self._waiter = loop.create_future()
        timer = None if now < self.next_check <= next_deadline else loop.call_at(next_deadline, self._wake_waiter)
        try:
            await self._waiter
        finally:
            if timer is not None:
                timer.cancel()

    def _wake_waiter(self) -> None:
        if self._waiter is not None and not self._waiter.done():
            self._waiter.set_result(None)
