"""The port to hosts: runs programs on them."""

from dataclasses import dataclass
from typing import Protocol

from bot.core.hosts.host import Host, HostFailure

SLOW_LOGIN_SECONDS = 60.0
"""Seconds that a deadline allows for a login. pam_systemd, for example, waits 25 s for a logind that hangs."""


@dataclass(frozen=True, slots=True)
class ProgramOutput:
    """The output of a program on a host.

    `status` is the exit status, or None if the end marker never arrived (connection lost, deadline, byte limit). None
    means unknown, never success. `root` says whether the program ran as uid 0; if not, `root_reason` has sudo's
    sanitized message. `host_key` is the connection's SHA256 fingerprint. `round_trips` counts this call's round trips
    (1 on an open connection). `user` is the login user, if known. `hung` means that the program was aborted for lack of
    output.
    """

    stdout: bytes
    status: int | None
    root: bool
    root_reason: str
    host_key: str
    truncated: bool = False
    timed_out: bool = False
    round_trips: int = 1
    hung: bool = False
    user: str = ""
    sudo_options: tuple[str, ...] = ()
    """The sudoers options that kept the program from running as root."""
    login_seconds: float = 0.0
    """How long the login of this connection took, even if an earlier program caused it."""

    @property
    def is_stale_connection(self) -> bool:
        """Whether a connection that was open turned out to be dead. A program that only reads can be run again."""
        return self.status is None and self.round_trips == 1 and not (self.stdout or self.timed_out or self.truncated)


class Shell(Protocol):
    """Runs one POSIX sh program on a host. Failures of a host or a network are not raised: HostFailure is a value."""

    async def run(
        self, host: Host, program: str, *, deadline: float, max_bytes: int, fresh: bool = False, silence: float = 0
    ) -> ProgramOutput | HostFailure:
        """Run `program` (fed to `sh` on standard input, as root if the host's `sudo` or user allows it).

        `deadline` is in seconds from now. `max_bytes` limits how much output is kept. `fresh` makes a new connection:
        the confirmation of a change must prove that the host still accepts one. `silence` is the number of seconds
        without any output after which the program is given up; 0: only the deadline counts.
        """

    async def close(self) -> None:
        """Close every connection. Safe to call twice."""
