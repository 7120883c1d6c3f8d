"""Works out whether a director is receiving the clients of a virtual service, or is on standby.

A change on a standby is allowed, because a pair needs it on both directors. Its card must not claim that clients move.
"""

from dataclasses import dataclass

from bot.core.change.change import Plan
from bot.probes.ipvs.facts import IpvsFacts
from bot.probes.ipvs_servers import ServerTests

_OWNERS_WITHOUT_STANDBY = ("kube-proxy", "kube-router", "docker swarm")
"""Each of their nodes serves its own clients."""


@dataclass(frozen=True, slots=True)
class Director:
    """A host's role for one virtual service. `has_vip` is None if that is unknown, or if there is no failover."""

    host: str
    vip: str
    has_vip: bool | None
    is_vip_hidden: bool
    """The VIP is only on `lo`, so clients arrive only if a router sends them here."""
    is_forwarding: bool
    uses_keepalived: bool
    may_hash: bool
    """Whether the scheduler may keep choosing a drained server."""

    @property
    def is_standby(self) -> bool:
        """Policy routing can deliver packets to IPVS without a local address, so traffic overrules the address."""
        return self.has_vip is not None and (self.is_vip_hidden or not self.has_vip) and not self.is_forwarding

    @property
    def is_known_standby(self) -> bool:
        """Any other standby could also be an active director without clients."""
        return self.is_standby and self.uses_keepalived and not self.is_vip_hidden


def find_director(host: str, facts: IpvsFacts, netns: str, service: str, tests: ServerTests | None) -> Director:
    table = facts.tables[netns]
    row = next((row for row in facts.services if (row.netns, row.service) == (netns, service)), None)
    return Director(
        host=host,
        vip=service.rpartition(":")[0].strip("[]"),
        has_vip=row.bound if row and table.owner not in _OWNERS_WITHOUT_STANDBY else None,
        is_vip_hidden=tests is not None and tests.vip_hidden,
        # Connection entries prove nothing, because the sync daemon copies them to a standby.
        is_forwarding=tests is not None and tests.service_packets > 0,
        uses_keepalived=table.owner == "keepalived" or table.keepalived_unread,
        may_hash=row is None or row.scheduler in ("dh", "mh", "sh"),
    )


def add_director_role(plan: Plan, director: Director) -> Plan:
    """Put a standby on the card, and make the change stale if the VIP moves in either direction before it runs."""
    if director.has_vip is None:
        return plan
    address_state = f"has {director.vip} only on lo" if director.is_vip_hidden else f"does not have {director.vip}"
    if director.has_vip and not director.is_vip_hidden:
        role = f"{director.host} has {director.vip} and is the active director"
    else:
        role = f"{director.host} {address_state}, as after a failover"
    plan = plan.model_copy(update={"replan": True, "side_effects": (*plan.side_effects, role)})
    if not director.is_standby:
        return plan
    verb = "is" if director.is_known_standby else "may be"
    state = f"{director.host} {verb} on standby (it {address_state})"
    return plan.model_copy(
        update={
            "impact": f"{state}, so this moves no clients until it takes over; {plan.impact}",
            "does": f"Clients follow the table of the active director, and {state}.",
        }
    )
