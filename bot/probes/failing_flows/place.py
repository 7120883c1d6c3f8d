"""Names the network namespace that a fact of `failing_flows` belongs to."""

from dataclasses import dataclass

from bot.probes.failing_flows.facts import FailingFlow


@dataclass(frozen=True, slots=True)
class NamespaceScope:
    """A namespace, as every fact names it. `pid` is 0 for the host's own."""

    netns: str
    label: str
    pid: int

    def build_flow(
        self, kind: str, direction: str, endpoints: tuple[str, str, int], connections: int, **extra: object
    ) -> FailingFlow:
        """A group in this namespace. `endpoints` are the client's address, and the server's address and port."""
        source, to, port = endpoints
        return FailingFlow.model_validate(
            {
                "netns": self.netns,
                "netns_label": self.label,
                "pid": self.pid,
                "kind": kind,
                "direction": direction,
                "protocol": "tcp",
                "source": source,
                "to": to,
                "port": port,
                "connections": connections,
                **extra,
            }
        )
