"""Clients that connect from the gateway at a fixed rate, for a bounded time, and count their failures.

This file is also the program that they run as, inside the isolated network.
"""

import asyncio
import collections
import contextlib
import json
import subprocess
import sys
import time
from collections.abc import Iterator
from dataclasses import dataclass
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from tests.machines.machine import Machine

MAX_IN_FLIGHT = 900
SLOW_CONNECT_SECONDS = 0.9
"""A dropped SYN is retransmitted after one second, so a connect that takes this long has lost one."""


def http_request(path: str = "/") -> str:
    return f"GET {path} HTTP/1.0\r\n\r\n"


@dataclass(frozen=True)
class RequestCounts:
    """The requests by outcome: `ok`, `slow connect`, the name of an error, or the start of an unexpected answer."""

    outcomes: dict[str, int]

    @property
    def ok(self) -> int:
        return self.outcomes.get("ok", 0)

    @property
    def failed(self) -> int:
        return sum(self.outcomes.values()) - self.ok


class Clients:
    def __init__(self, process: subprocess.Popen[str]) -> None:
        self._process = process

    def measure(self, seconds: float) -> RequestCounts:
        """The outcomes of the requests that start in the next `seconds`. Returns when the last of them has ended."""
        assert self._process.stdin
        assert self._process.stdout
        print(seconds, file=self._process.stdin, flush=True)
        line = self._process.stdout.readline()
        assert line, "the clients have reached their time limit"
        return RequestCounts(json.loads(line))

    def wait_for_failure(self) -> None:
        """A server that stalls periodically can get through any one measurement without a failure."""
        assert any(self.measure(4).failed for _ in range(8)), "no request failed"


@contextlib.contextmanager
def clients(
    machine: "Machine",
    port: int,
    *,
    rate: float,
    send: str = http_request(),
    expect: str = " 200 ",
    address: str = "",
    timeout: float = 10,
    at_most: float = 600,
) -> Iterator[Clients]:
    """Open `rate` connections per second until the block ends. The first line of each answer must contain `expect`."""
    load = {"address": address or machine.address, "port": port, "rate": rate, "send": send, "expect": expect}
    load |= {"patience": timeout, "at_most": at_most}
    argv = [*machine.network.enter(), sys.executable, "-I", __file__, json.dumps(load)]
    with subprocess.Popen(argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        yield Clients(process)


@dataclass
class _Load:
    address: str
    port: int
    rate: float
    send: str
    expect: str
    patience: float
    at_most: float

    async def request(self) -> str:
        started_at = time.monotonic()
        try:
            async with asyncio.timeout(self.patience):
                reader, writer = await asyncio.open_connection(self.address, self.port)
                was_slow = time.monotonic() - started_at > SLOW_CONNECT_SECONDS
                with contextlib.closing(writer):
                    writer.write(self.send.encode())
                    answer = (await reader.read(65536)).partition(b"\n")[0].decode(errors="replace")
        except OSError as error:
            return type(error).__name__
        if self.expect not in answer:
            return answer.strip()[:40] or "no answer"
        return "slow connect" if was_slow else "ok"

    async def generate(self, group: asyncio.TaskGroup, started: list[asyncio.Task[str]]) -> None:
        in_flight: set[asyncio.Task[str]] = set()
        next_request_at = time.monotonic()
        while True:
            # After a stall of this process, a burst to catch up would itself overflow the server's queue.
            next_request_at = max(next_request_at + 1 / self.rate, time.monotonic() - 0.1)
            await asyncio.sleep(next_request_at - time.monotonic())
            if len(in_flight) < MAX_IN_FLIGHT:
                task = group.create_task(self.request())
                in_flight.add(task)
                task.add_done_callback(in_flight.discard)
                started.append(task)

    async def serve(self) -> None:
        commands = asyncio.StreamReader()
        await asyncio.get_running_loop().connect_read_pipe(lambda: asyncio.StreamReaderProtocol(commands), sys.stdin)
        request_tasks: list[asyncio.Task[str]] = []
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(self.at_most) as limit, asyncio.TaskGroup() as group:
                group.create_task(self.generate(group, request_tasks))
                async for seconds in commands:
                    request_tasks.clear()
                    await asyncio.sleep(float(seconds))
                    print(json.dumps(collections.Counter(await asyncio.gather(*request_tasks))), flush=True)
                limit.reschedule(0)


if __name__ == "__main__":
    asyncio.run(_Load(**json.loads(sys.argv[1])).serve())
