"""Defines and plans an action through `bot.api` of a801793f."""

from datetime import UTC, datetime

from bot.api import Action, Facts, HostCheck, Params, Plan, Refused, Risk, Snapshot, Undo, Unknown, require_facts


class DefaultTtlFacts(Facts):
    hops: int


KEY, USUAL = "net.ipv4.ip_default_ttl", 64


class TtlRestore(Params):
    """It needs no parameters."""


def plan(_params: TtlRestore, snapshot: Snapshot) -> Plan | Refused:
    """Plan the write, its undo, and the checks before and after."""
    facts = require_facts(snapshot, "default_ttl", DefaultTtlFacts)
    if isinstance(facts, Refused):
        return facts
    if facts.hops == USUAL:
        return Refused(f"{KEY} is {USUAL} already")
    now = HostCheck(about=KEY, argv=("sysctl", "-n", KEY), expect=str(facts.hops))
    return Plan(
        steps=(("sysctl", "-w", f"{KEY}={USUAL}"),),
        precondition=(now,),
        inverse=(("sysctl", "-w", f"{KEY}={facts.hops}"),),
        verify=(now.model_copy(update={"expect": str(USUAL)}),),
        risk=Risk.LOW,
        summary=f"{KEY} {facts.hops} -> {USUAL}",
        title="let packets pass more routers",
        does=f"They may pass {USUAL} routers instead of {facts.hops}.",
        impact="no traffic is interrupted",
        not_fixed="lost after a reboot",
        keep=f"Remove what sets {KEY} from /etc/sysctl.d.",
        undo=Undo(
            summary=f"{KEY} {USUAL} -> {facts.hops}",
            title="let packets pass fewer routers again",
            does=f"They may pass {facts.hops} routers instead of {USUAL}.",
            impact="distant peers get no packets",
        ),
    )


ACTION = Action(
    name="ttl.restore", title="Restore the default TTL", params=TtlRestore, reads=("default_ttl",), plan=plan
)


def plan_for(outcome: tuple[Facts] | Unknown) -> Plan | Refused:
    return ACTION.plan(ACTION.params(), Snapshot("web-1", datetime.now(UTC), 3.0, "local", {"default_ttl": outcome}))


planned = plan_for((DefaultTtlFacts(hops=8),))
assert planned.steps == (("sysctl", "-w", "net.ipv4.ip_default_ttl=64"),)
assert [check.expect for check in (*planned.precondition, *planned.verify)] == ["8", "64"]
assert "timed out" in plan_for(Unknown("timed out")).reason
print("ok")
