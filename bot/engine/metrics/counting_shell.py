"""Wraps a shell and counts the programs that it runs on hosts, by purpose and outcome."""

from dataclasses import dataclass
from time import monotonic

from bot.core.hosts.host import Host, HostFailure
from bot.engine.metrics.port import Meter
from bot.engine.ports.hosts import ProgramOutput, Shell


@dataclass(frozen=True, slots=True)
class CountingShell:
    """Implements `ports.Shell`. `kind` is the purpose of the programs: `visit` reads a host, `change` modifies it."""

    shell: Shell
    meter: Meter
    kind: str

    async def run(
        self, host: Host, program: str, *, deadline: float, max_bytes: int, fresh: bool = False, silence: float = 0
    ) -> ProgramOutput | HostFailure:
        started = monotonic()
        output = await self.shell.run(
            host, program, deadline=deadline, max_bytes=max_bytes, fresh=fresh, silence=silence
        )
        self.meter.count("visits", kind=self.kind, outcome=visit_outcome(output))
        self.meter.observe("visit_seconds", monotonic() - started, kind=self.kind)
        if isinstance(output, ProgramOutput):
            self.meter.count("ssh_trips", output.round_trips)
        return output

    async def close(self) -> None:
        await self.shell.close()


def visit_outcome(output: ProgramOutput | HostFailure) -> str:
    """The outcome as a label: `ok`, `timeout`, `truncated`, `lost` (no exit status), or the cause of a host failure."""
    if isinstance(output, HostFailure):
        return output.cause.value
    if output.timed_out:
        return "timeout"
    if output.truncated:
        return "truncated"
    return "lost" if output.status is None else "ok"
