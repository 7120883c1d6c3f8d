"""Sends a visit's program to a host. This needs no playbooks, so `netdiag diagnose` can do it before they load."""

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from bot.core.gate.requests import format_visit_request, read_refusal
from bot.core.hosts.host import FailureCause, Host, HostFailure
from bot.core.visit import program as visit
from bot.core.visit.probe import Probe
from bot.engine.ports.clock import Clock
from bot.engine.ports.hosts import SLOW_LOGIN_SECONDS, ProgramOutput, Shell

RawVisit = tuple[Sequence[Probe[Any]], str, datetime, ProgramOutput | HostFailure]
"""The probes, the nonce, the start time and the raw output."""


async def run_visit(shell: Shell, clock: Clock, host: Host, probes: Sequence[Probe[Any]], window: float) -> RawVisit:
    nonce = clock.token()
    if host.uses_gate:
        program = format_visit_request(probes, nonce=nonce, window=window)
    else:
        program = visit.compose_program(probes, nonce=nonce, window=window)
    timeout_seconds, max_bytes = visit.program_limits(probes, window)
    timeout_seconds += SLOW_LOGIN_SECONDS
    started = clock.now()
    idle_timeout = visit.idle_timeout(probes, window)
    output = await shell.run(host, program, deadline=timeout_seconds, max_bytes=max_bytes, silence=idle_timeout)
    if isinstance(output, ProgramOutput) and output.is_stale_connection:
        started = clock.now()
        output = await shell.run(host, program, deadline=timeout_seconds, max_bytes=max_bytes, silence=idle_timeout)
    if host.uses_gate and isinstance(output, ProgramOutput):
        refusal = read_refusal(output.stdout, output.status)
        if refusal:
            reason = f"{host.name} refused the visit: {refusal}"
            output = HostFailure(cause=FailureCause.AUTH, reason=reason, remedy="see `netdiag manual gate`")
    return probes, nonce, started, output
