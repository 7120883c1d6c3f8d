"""A visit that is kept for a change has the facts that the change is planned with."""

from datetime import UTC, datetime

from bot.core.visit.packed_snapshot import pack_snapshot
from bot.core.visit.probe import Unknown
from bot.core.visit.snapshot import Snapshot
from bot.probes.forwarding import ForwardingFacts, Router

EMPTY_ADDRESS_FIELDS: dict[str, list[str]] = {"addresses": [], "guests4": [], "guests6": []}


def test_a_packed_visit_has_the_same_facts_of_the_probes_that_are_kept() -> None:
    router = Router(
        netns_label="host", forwards4=True, forwards6=None, closed=["eth1"], in_the_way=[], **EMPTY_ADDRESS_FIELDS
    )
    outcomes = {"forwarding": (ForwardingFacts(routers={"1": router}),), "links": Unknown("no `ip`"), "clock": ()}
    visit = Snapshot("node-1", datetime(2030, 5, 13, tzinfo=UTC), 3.0, "local", outcomes, {"dns": ["10.0.0.1"]})
    packed = pack_snapshot(visit, {"forwarding", "links", "identity"})
    assert dict(packed.outcomes) == {"forwarding": outcomes["forwarding"], "links": outcomes["links"]}
    assert packed.facts("forwarding") == visit.facts("forwarding")
    assert packed.facts("identity") == Unknown("identity was not run")
    assert (packed.host, packed.taken, packed.expect) == (visit.host, visit.taken, visit.expect)
