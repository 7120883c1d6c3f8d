"""Defines an action with the `bot.api` of 0.6.0: it names the service that it restarts, and reviews its rollback."""

from datetime import UTC, datetime

from bot.api import (
    Action,
    Facts,
    HostCheck,
    Params,
    Plan,
    Refused,
    Risk,
    RollbackReview,
    Snapshot,
    Undo,
    Unknown,
    Workload,
    require_facts,
)

UNIT = "cache.service"
RESTART = ("systemctl", "restart", UNIT)


class CacheFacts(Facts):
    limit: int
    clients: int


class CacheLimit(Params):
    limit: int


def plan(params: CacheLimit, snapshot: Snapshot) -> Plan | Refused:
    facts = require_facts(snapshot, "cache", CacheFacts)
    if isinstance(facts, Refused):
        return facts
    current = HostCheck(about="the client limit", argv=("cachectl", "get", "limit"), expect=str(facts.limit))
    return Plan(
        steps=(("cachectl", "set", "limit", str(params.limit)), RESTART),
        precondition=(current,),
        inverse=(("cachectl", "set", "limit", str(facts.limit)), RESTART),
        verify=(current.model_copy(update={"expect": str(params.limit)}),),
        risk=Risk.MEDIUM,
        summary=f"client limit {facts.limit} -> {params.limit}",
        impact=f"the restart closes {facts.clients} connections",
        undo=Undo(summary=f"client limit {params.limit} -> {facts.limit}", impact="the restart closes all connections"),
        workloads=(Workload(kind="unit", name=UNIT),),
        ready_timeout=300,
    )


def revise_rollback(_params: CacheLimit, rollback: Plan, snapshot: Snapshot) -> Plan | Refused:
    facts = require_facts(snapshot, "cache", CacheFacts)
    if isinstance(facts, Refused):
        return facts
    return rollback.model_copy(update={"impact": f"the restart closes {facts.clients} connections", "risk": Risk.HIGH})


ACTION = Action(
    name="cache.limit",
    title="Set the cache's client limit",
    params=CacheLimit,
    reads=("cache",),
    plan=plan,
    rollback_review=RollbackReview(revise=revise_rollback),
)


def make_snapshot(outcome: tuple[Facts] | Unknown) -> Snapshot:
    return Snapshot("web-1", datetime.now(UTC), 3.0, "local", {"cache": outcome})


params = ACTION.params(limit=4096)
planned = ACTION.plan(params, make_snapshot((CacheFacts(limit=1024, clients=1000),)))
stored = Plan.model_validate_json(planned.model_dump_json())
assert [(workload.kind, str(workload)) for workload in stored.workloads] == [("unit", UNIT)]
assert stored.ready_timeout == 300

revised = ACTION.rollback_review.revise(params, stored, make_snapshot((CacheFacts(limit=4096, clients=3000),)))
assert (revised.risk, revised.impact) == (Risk.HIGH, "the restart closes 3000 connections")
assert "timed out" in ACTION.rollback_review.revise(params, stored, make_snapshot(Unknown("timed out"))).reason
print("ok")
