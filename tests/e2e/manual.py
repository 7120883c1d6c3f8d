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
    screen, terminal = os.openpty()
    mode = termios.tcgetattr(terminal)
    mode[3] &= ~termios.ECHO  # the screen has what netdiag said
    termios.tcsetattr(terminal, termios.TCSANOW, mode)
    os.write(screen, "".join(f"{answer}\n" for answer in answers).encode() + END_OF_INPUT.encode())
    output = b""
    with subprocess.Popen(argv, stdin=terminal, stdout=terminal, stderr=terminal, start_new_session=True) as program:
        ended = os.pidfd_open(program.pid)
        while (ready := select.select([screen, ended], [], [])[0]) != [ended]:
            output += os.read(screen, 1 << 16) if screen in ready else b""
    unread = int.from_bytes(fcntl.ioctl(terminal, termios.FIONREAD, bytes(4)), sys.byteorder)
    for number in (screen, terminal, ended):
        os.close(number)
    return program.returncode, output.decode().replace("\r\n", "\n"), unread


@dataclass(frozen=True)
class Operator:
    """Somebody who runs netdiag, and does what the manual says."""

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
        code, output, unread = type_command([*self.netdiag, *shlex.split(command)[1:]], answers)
        if code not in status or unread or expect not in " ".join(output.split()):
            sys.exit(f"exit status {code}, characters not asked for: {unread}, expected: {expect!r}\n{output}")
        return output
