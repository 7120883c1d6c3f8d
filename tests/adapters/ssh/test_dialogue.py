"""Tests persistent shells: what is sent to them only once, and when they are discarded."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import pytest

from bot.adapters.ssh.dialogue import ShellDialogue
from bot.adapters.ssh.local import _LocalProcess
from bot.core.visit.program import CACHE_MARKER
from tests.adapters.ssh.login_shells import EACH_LOGIN_SHELL

PROGRAM_PARTS = {letter: f'echo "$of it\'s {letter}"\n: ' + "'x' " * 1000 for letter in "abcd"}


class OpenShell:
    """A running shell that counts the bytes it is sent."""

    def __init__(self, process: _LocalProcess) -> None:
        self.process = process
        self.bytes = 0

    def write(self, data: bytes) -> None:
        self.bytes += len(data)
        self.process.write(data)

    async def ask(self, program: str) -> tuple[bytes, int | None, bool]:
        """A program's output, its exit status, and whether many bytes were sent."""
        self.bytes = 0
        frame = await self.process.dialogue.run(self.write, program, max_bytes=1000)
        return frame.stdout, frame.status, self.bytes > 4000


@asynccontextmanager
async def open_shell(command: str) -> AsyncIterator[OpenShell]:
    shell = OpenShell(await _LocalProcess.start(*command.split()))
    try:
        assert await shell.process.dialogue.handshake(shell.write) is not None
        yield shell
    finally:
        shell.process.kill()
        await shell.process.wait_exited()


@pytest.mark.parametrize("words", EACH_LOGIN_SHELL)
async def test_shell_caches_the_three_most_recently_used_program_parts(words: str) -> None:
    async with open_shell(words) as shell:
        uploads = ""
        for index, letter in enumerate("aabacadab"):
            stdout, status, was_uploaded = await shell.ask(f"of={index}\n{CACHE_MARKER}{PROGRAM_PARTS[letter]}")
            assert (stdout, status) == (f"{index} it's {letter}\n".encode(), 0), words
            uploads += letter if was_uploaded else "-"
        assert uploads == "a-b-c-d-b", words
        assert await shell.ask('echo "${of-unset}"') == (b"unset\n", 0, False)


async def test_program_part_is_not_cached_after_a_failure() -> None:
    async with open_shell("sh") as shell:
        program = f"status=3\n{CACHE_MARKER}{PROGRAM_PARTS['a']}\nexit $status"
        assert [await shell.ask(program) for _ in range(2)] == [(b" it's a\n", 3, True)] * 2
        assert await shell.ask(program.replace("3", "0")) == (b" it's a\n", 0, True)
        assert await shell.ask(program) == (b" it's a\n", 3, False)


async def test_silence_timeout_is_reset_by_output() -> None:
    loop = asyncio.get_running_loop()
    dialogue = ShellDialogue()
    sent = bytearray()
    for step in range(1, 5):
        loop.call_later(step * 0.1, dialogue.feed_stdout, b".")
    started = loop.time()
    dialogue.next_check = started + 0.15
    loop.call_at(dialogue.next_check, dialogue.check)
    loop.call_soon(lambda: dialogue.feed_stdout(bytes(sent).split(b"printf 'b%s\\n' ")[1][:32].join([b"b", b"\n"])))
    with pytest.raises(TimeoutError):
        await dialogue.run(sent.extend, "sleep 30", max_bytes=100, idle_timeout=0.2)
    assert (dialogue.partial_stdout, dialogue.hung, dialogue.usable) == (b"....", True, False)
    assert loop.time() - started > 0.55
