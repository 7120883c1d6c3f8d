"""Recognizes containers that were started together, where one polls the other until it listens."""

from collections.abc import Mapping, Sequence

from bot.probes.failing_flows.facts import FailingFlow
from bot.probes.failing_flows.rows import NamespaceRows
from bot.probes.netns import Namespace

STARTUP_SECONDS = 20
MAX_POLLS = 5
"""More attempts during one visit are real traffic."""
_TICKS_PER_SECOND = 100


def downgrade_startup_polling(
    flows: Sequence[FailingFlow], rows: Mapping[str, NamespaceRows], namespaces: Mapping[str, Namespace], uptime: float
) -> list[FailingFlow]:
    """Both ends must be new, because a container in a crash loop is always new."""
    new_namespaces = {
        netns
        for netns, namespace in namespaces.items()
        if not namespace.host and uptime - namespace.start_time / _TICKS_PER_SECOND < STARTUP_SECONDS
    }
    new_addresses = {
        packets.local for netns in rows.keys() & new_namespaces for packets in rows[netns].observed_packets
    }

    def is_polling(flow: FailingFlow) -> bool:
        is_between_new = flow.source != flow.to and {flow.source, flow.to} <= new_addresses
        return is_between_new and flow.kind == "refused" and flow.connections <= MAX_POLLS

    return [flow.model_copy(update={"confirmed": False}) if is_polling(flow) else flow for flow in flows]
