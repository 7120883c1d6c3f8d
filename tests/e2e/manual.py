"""Finds the commands of the manual, and types them at a terminal as a person would."""

import fcntl
import os
import re
import select
import shlex
import subprocess
import sys
import termios
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from netdiag_demo.fleet.pidfd import open_pidfd

ROOT = Path(__file__).parents[2]
CHECKOUT_COMMAND = (sys.executable, "-m", "bot")
"""The netdiag of this checkout."""
END_OF_INPUT = "\x04"


def find_command(page: str, start: str) -> str:
    """The command of a page that begins like this, without its comment."""
    text = (ROOT / "docs" / page).read_text()
    lines = "".join(re.findall(r"```sh\n(.*?)```", text, re.DOTALL)).splitlines() + re.findall(r"`([^`\n]+)`", text)
    commands = {re.split(r" {2,}", line)[0] for line in lines if line.startswith(start)}
    assert commands, f"docs/{page} has no command {start!r}"
    return min(commands, key=len)


def type_command(argv: Sequence[str | Path], answers: Sequence[str]) -> tuple[int, str, int]:
    """Run a program at a terminal of its own, and answer its questions.

    Returns its exit status, what was on the screen, and how many characters of the answers it did not ask for.
    """
    master_fd, tty_fd = os.openpty()
    mode = termios.tcgetattr(tty_fd)
    mode[3] &= ~termios.ECHO  # netdiag's output is on the screen
    termios.tcsetattr(tty_fd, termios.TCSANOW, mode)
    os.write(master_fd, "".join(f"{answer}\n" for answer in answers).encode() + END_OF_INPUT.encode())
    output = b""
    with subprocess.Popen(argv, stdin=tty_fd, stdout=tty_fd, stderr=tty_fd, start_new_session=True) as program:
        exit_fd = open_pidfd(program.pid)
        while (ready := select.select([master_fd, exit_fd], [], [])[0]) != [exit_fd]:
            output += os.read(master_fd, 1 << 16) if master_fd in ready else b""
    unread_count = int.from_bytes(fcntl.ioctl(tty_fd, termios.FIONREAD, bytes(4)), sys.byteorder)
    for fd in (master_fd, tty_fd, exit_fd):
        os.close(fd)
    return program.returncode, output.decode().replace("\r\n", "\n"), unread_count


@dataclass(frozen=True)
class Operator:
    """An operator who runs netdiag by following the manual."""

    netdiag: Sequence[str] = CHECKOUT_COMMAND

    def follow(
        self, page: str, start: str, *answers: str, status: Sequence[int] = (0,), expect: str = "", **replacements: str
    ) -> str:
        """Run a command of the manual, with these answers to its questions. `replacements` edit its example."""
        command = find_command(page, start)
        for example, replacement in replacements.items():
            command = command.replace(example, replacement)
        print(f"$ {command}", flush=True)
        if not command.startswith("netdiag "):
            subprocess.run(["bash", "-ec", command], check=True)
            return ""
        code, output, unread_count = type_command([*self.netdiag, *shlex.split(command)[1:]], answers)
        if code not in status or unread_count or expect not in " ".join(output.split()):
            sys.exit(f"exit status {code}, characters not asked for: {unread_count}, expected: {expect!r}\n{output}")
        return output
