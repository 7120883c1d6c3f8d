"""Keeps the ranking of findings that predate `traits`, for a team's own copy of a playbook from an earlier release.

Never add to this table: a finding declares its traits in its playbook.
"""

from collections.abc import Mapping

from bot.core.report.traits import Intent, Layer, Outcome, PathTraits, Premise, Rank

_UNREACHABLE_FINDING_IDS = ("path-next-hop-silent", "path-not-listening", "path-loopback-only", "path-no-route")

LEGACY_TRAITS: Mapping[str, PathTraits] = {
    "path-source-refused": PathTraits(layer=Layer.ROUTE, assumes=(Premise.NO_SNAT,)),
    "path-veth-detached": PathTraits(
        layer=Layer.LINK, explains=("path-next-hop-silent", "path-answers-lost"), fix_in="host"
    ),
    "path-route-shadowed": PathTraits(layer=Layer.ROUTE, explains=("path-next-hop-silent", "path-answers-lost")),
    "path-next-hop-silent": PathTraits(layer=Layer.NEIGHBOR, intent=Intent.DOWNTIME),
    "path-answers-refused": PathTraits(layer=Layer.ROUTE, assumes=(Premise.NO_SNAT,)),
    "path-answers-lost": PathTraits(layer=Layer.NEIGHBOR, assumes=(Premise.NO_SNAT,)),
    "path-not-listening": PathTraits(
        layer=Layer.CONNECTION,
        rank=Rank.SYMPTOM,
        consistent_with=(Outcome.REFUSED,),
        assumes=(Premise.NO_DNAT,),
        intent=Intent.DOWNTIME,
    ),
    "path-no-real-servers": PathTraits(layer=Layer.FIREWALL, consistent_with=(Outcome.REFUSED,)),
    "path-loopback-only": PathTraits(
        layer=Layer.CONNECTION, rank=Rank.SYMPTOM, consistent_with=(Outcome.REFUSED,), assumes=(Premise.NO_DNAT,)
    ),
    "path-bound-elsewhere": PathTraits(
        layer=Layer.CONNECTION, rank=Rank.SYMPTOM, consistent_with=(Outcome.REFUSED,), assumes=(Premise.NO_DNAT,)
    ),
    "path-queue-full": PathTraits(
        layer=Layer.CONNECTION, consistent_with=(Outcome.CONNECTED,), assumes=(Premise.NO_DNAT,)
    ),
    "path-filtered": PathTraits(layer=Layer.FIREWALL, consistent_with=(Outcome.REFUSED,), intent=Intent.POLICY),
    "path-large-packets-lost": PathTraits(layer=Layer.LINK, consistent_with=(Outcome.CONNECTED, Outcome.ANSWERED)),
    "path-flow-stale": PathTraits(layer=Layer.FIREWALL, consistent_with=(Outcome.CONNECTED, Outcome.ANSWERED)),
    "path-flow-bypasses-nat": PathTraits(
        layer=Layer.FIREWALL, consistent_with=(Outcome.REFUSED, Outcome.CONNECTED, Outcome.ANSWERED)
    ),
    "path-name-elsewhere": PathTraits(
        layer=Layer.NAME, consistent_with=(Outcome.REFUSED,), explains=_UNREACHABLE_FINDING_IDS
    ),
    "path-address-stale": PathTraits(
        layer=Layer.NAME, consistent_with=(Outcome.REFUSED,), explains=_UNREACHABLE_FINDING_IDS
    ),
    "path-not-masqueraded": PathTraits(layer=Layer.FIREWALL, rank=Rank.SYMPTOM),
    "path-replies-leave-elsewhere": PathTraits(layer=Layer.ROUTE, rank=Rank.SYMPTOM),
    "path-old-connections-hang": PathTraits(
        layer=Layer.CONNECTION, consistent_with=(Outcome.CONNECTED, Outcome.ANSWERED)
    ),
    "path-address-conflict": PathTraits(layer=Layer.NEIGHBOR, consistent_with=(Outcome.REFUSED,)),
    "path-refused-in-transit": PathTraits(layer=Layer.FIREWALL, consistent_with=(Outcome.REFUSED,)),
    "path-lost-in-transit": PathTraits(layer=Layer.CONNECTION, rank=Rank.FALLBACK),
    "path-real-server-closed": PathTraits(
        layer=Layer.FIREWALL, consistent_with=(Outcome.REFUSED,), explains=("path-not-listening",)
    ),
    "path-server-silent": PathTraits(
        layer=Layer.FIREWALL, rank=Rank.SYMPTOM, explains=("path-next-hop-silent",), intent=Intent.DOWNTIME
    ),
    "server-closes-connections": PathTraits(layer=Layer.RESPONSE, consistent_with=(Outcome.CLOSED,)),
    "server-turns-clients-away": PathTraits(layer=Layer.RESPONSE, consistent_with=(Outcome.CLOSED,)),
}
