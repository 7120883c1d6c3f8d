"""Records one visit with the probes of chosen playbooks, as a test case."""

from collections.abc import Sequence

from bot.core.hosts.host import Host, HostFailure
from bot.core.playbook.playbook import Playbook, required_by_playbooks
from bot.core.timestamps import format_timestamp
from bot.core.visit.recording import Recording, make_recording
from bot.engine.diagnosis.observe import Observer


async def record_visit(observer: Observer, host: Host, playbooks: Sequence[Playbook]) -> Recording | HostFailure:
    """Visit a host and keep its raw output. Nothing is redacted here: see `redact_recording`."""
    probes, nonce, started, output = await observer.run_probes(host, required_by_playbooks(playbooks))
    if isinstance(output, HostFailure):
        return output
    return make_recording(
        output.stdout,
        probes,
        nonce,
        host=host.name,
        taken=format_timestamp(started),
        root=output.root,
        root_reason=output.root_reason,
        host_key=output.host_key,
    )
