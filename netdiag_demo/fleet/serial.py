"""Runs commands in a guest over its serial line, which needs neither sshd nor a network.

programs/agent.py runs at the other end.
"""

import asyncio
import base64
import contextlib
import itertools
import json
import os
import subprocess
from collections.abc import Sequence
from pathlib import Path
from typing import Any

TRANSFER_GRACE_SECONDS = 5.0  # seconds for the transfer, in addition to the command's timeout
CHUNK_CHARS = 1000  # characters, well below the terminal buffer of 4096


class SerialLine:
    """The serial line of a guest. Only the fleet's owner uses it, from one event loop at a time."""

    def __init__(self, directory: Path, name: str) -> None:
        self._name = name
        self._input_fd = os.open(directory / f"{name}.in", os.O_RDWR | os.O_NONBLOCK | os.O_CLOEXEC)
        self._output_fd = os.open(directory / f"{name}.out", os.O_RDWR | os.O_NONBLOCK | os.O_CLOEXEC)
        self._request_ids = itertools.count(int.from_bytes(os.urandom(4), "big"))
        self._pending_answers: dict[int, asyncio.Future[dict[str, Any]]] = {}
        self._pending_acks: dict[int, asyncio.Future[dict[str, Any]]] = {}
        self._buffer = b""
        self._loop: asyncio.AbstractEventLoop | None = None
        self._send_lock = asyncio.Lock()

    def close(self) -> None:
        """Close the line. Safe to call twice."""
        if self._loop is not None and not self._loop.is_closed():
            self._loop.remove_reader(self._output_fd)
        for descriptor in (self._input_fd, self._output_fd):
            if descriptor >= 0:
                os.close(descriptor)
        self._loop = None
        self._input_fd = -1
        self._output_fd = -1

    def _read_answers(self) -> None:
        with contextlib.suppress(BlockingIOError):
            self._buffer += os.read(self._output_fd, 1 << 16)
        *lines, self._buffer = self._buffer.split(b"\n")
        for line in lines:
            with contextlib.suppress(ValueError):
                answer = json.loads(line)
                pending = self._pending_acks if "read" in answer else self._pending_answers
                future = pending.pop(answer.get("id", -1), None)
                if future is not None and not future.done():
                    future.set_result(answer)

    async def _send_request(self, request_id: int, request: dict[str, Any]) -> None:
        """Send a command in pieces, each after the previous one was read. Otherwise the line would lose data."""
        text = json.dumps(request)
        pieces = [text[start : start + CHUNK_CHARS] for start in range(0, len(text), CHUNK_CHARS)]
        async with self._send_lock:
            for number, piece in enumerate(pieces, start=1):
                ack = asyncio.get_running_loop().create_future()
                self._pending_acks[request_id] = ack
                frame = json.dumps({"id": request_id, "piece": piece, "last": number == len(pieces)})
                os.write(self._input_fd, f"\n{frame}\n".encode())
                await ack

    async def run(self, argv: Sequence[str], stdin: str, within: float) -> subprocess.CompletedProcess[str]:
        """Run a command as root in the guest. Raises TimeoutError after `within` seconds.

        If the command cannot be started, the exit code is 127.
        """
        loop = asyncio.get_running_loop()
        if self._loop is not loop:
            loop.add_reader(self._output_fd, self._read_answers)
            self._loop = loop
        request_id = next(self._request_ids)
        future = loop.create_future()
        self._pending_answers[request_id] = future
        try:
            async with asyncio.timeout(within + TRANSFER_GRACE_SECONDS):
                await self._send_request(request_id, {"argv": list(argv), "stdin": stdin, "within": within})
                answer = await future
        finally:
            self._pending_answers.pop(request_id, None)
            self._pending_acks.pop(request_id, None)
        if "error" in answer:
            if answer["error"] == "timeout":
                raise TimeoutError
            return subprocess.CompletedProcess(list(argv), 127, "", answer["error"])
        out, err = (base64.b64decode(answer[stream]).decode(errors="replace") for stream in ("out", "err"))
        return subprocess.CompletedProcess(list(argv), answer["code"], out, err)
