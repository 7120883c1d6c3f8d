"""Plans the return of the routes that the kernel deleted when their interface went down."""

from collections.abc import Collection, Sequence

from bot.core.hosts.routing import match_prefix, parse_route
from bot.core.report.report import Offer
from bot.core.trends.change_causes import is_learned
from bot.core.trends.config_changes import ConfigChange

MAX_ROUTES = 5
"""Each is a step of the change, and a card must show them all."""


def list_lost_routes(changes: Sequence[ConfigChange], event: ConfigChange, interface: str) -> list[ConfigChange]:
    """The interface's routes that were first missed together with `event`. Others were deleted on purpose."""
    return [
        change
        for change in changes
        if change.kind == "route" and change.after is None and change.at == event.at and not change.by
        if f" dev {interface} " in f" {change.before} "
    ]


def plan_routes(routes: Sequence[ConfigChange], netns: str, host_addresses: Collection[str]) -> list[Offer] | None:
    """One step for each static route. None if they cannot all be restored.

    A user can imitate a container's name, and so choose its earlier routes. They count only if they lead to its host.
    """
    steps = []
    for route in routes:
        if is_learned(route):
            continue
        fields = parse_route(route.key, route.before or "")
        if fields is None or (netns != "host" and fields.get("via") not in host_addresses):
            return None
        steps.append(
            Offer(action="route.add", params={"netns": netns, **fields}, say="A stored snapshot has this route.")
        )
    # A gateway must be reachable before a route can use it.
    return sorted(steps, key=lambda step: "via" in step.params) if len(steps) <= MAX_ROUTES else None


def plan_link_up(
    changes: Sequence[ConfigChange], interface: str, peer: str, netns: str, host_addresses: Collection[str]
) -> Offer | None:
    """Bring an interface up with its routes. None unless they include one to `peer`, if that is given."""
    events = [change for change in changes if (change.key, change.after) == (f"{interface} state", "down")]
    routes = list_lost_routes(changes, events[-1], interface) if events else []
    steps = plan_routes(routes, netns, host_addresses)
    if steps is None or (peer and all(match_prefix(route.key.split()[0], peer) < 0 for route in routes)):
        return None
    params = {"netns": netns, "dev": interface, "attribute": "state", "value": "up"}
    return chain_steps(
        [Offer(action="link.set", params=params, say="Someone may have set it down on purpose."), *steps]
    )


def chain_steps(steps: Sequence[Offer]) -> Offer | None:
    """One offer, whose steps are approved together."""
    if not steps:
        return None
    later_steps = [step.model_copy(update={"expected": True, "together": True}) for step in steps[1:]]
    return steps[0].model_copy(update={"then": chain_steps(later_steps)})
