"""The MCP stdio transport with a limit on line length, which the SDK does not have."""

import asyncio
import os
import re
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

import mcp_types as types
from mcp.server.stdio import stdio_server
from mcp.shared.message import SessionMessage

MAX_LINE_BYTES = 1_000_000

_ID = rb'"id"\s*:\s*([0-9]{1,18}|"[\w-]{0,100}")'
_ID_FIRST = re.compile(rb'\s*\{(?:\s*"\w+"\s*:\s*"[^"]*"\s*,)*\s*' + _ID)
_ID_LAST = re.compile(_ID + rb'(?:\s*,\s*"\w+"\s*:\s*"[^"]*")*\s*\}\s*$')
_ID_SEARCH_BYTES = 300


def _find_request_id(first_bytes: bytes, last_bytes: bytes) -> str | int | None:
    match = _ID_FIRST.match(first_bytes) or _ID_LAST.search(last_bytes)
    if match is None:
        return None
    raw_id = match[1]
    return raw_id.strip(b'"').decode() if raw_id.startswith(b'"') else int(raw_id)


@asynccontextmanager
async def limited_stdio() -> AsyncIterator[tuple[Any, Any]]:
    """Like `stdio_server`, but an oversized line is skipped and answered with an error."""
    stdin = os.fdopen(os.dup(0), "rb")
    null_fd = os.open(os.devnull, os.O_RDONLY)
    os.dup2(null_fd, 0)  # child processes must not consume the client's messages
    os.close(null_fd)

    async def read_lines() -> AsyncIterator[str]:
        while line := await asyncio.to_thread(stdin.readline, MAX_LINE_BYTES + 1):
            if len(line) <= MAX_LINE_BYTES or line.endswith(b"\n"):
                yield line.decode(errors="replace")
                continue
            tail = line
            while not tail.endswith(b"\n") and (chunk := await asyncio.to_thread(stdin.readline, MAX_LINE_BYTES)):
                tail = tail[-_ID_SEARCH_BYTES:] + chunk
            # Without its id, the client cannot match the error to its request and keeps waiting.
            request_id = _find_request_id(line[:_ID_SEARCH_BYTES], tail[-_ID_SEARCH_BYTES:])
            error = types.ErrorData(
                code=types.INVALID_REQUEST, message=f"the message is larger than {MAX_LINE_BYTES} bytes"
            )
            await write_stream.send(SessionMessage(types.JSONRPCError(jsonrpc="2.0", id=request_id, error=error)))

    lines: Any = read_lines()
    async with stdio_server(stdin=lines) as (read_stream, write_stream):
        yield read_stream, write_stream
