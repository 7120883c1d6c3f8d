"""Plans an approved change again just before it is sent, from a new reading of its host (`Plan.replan`).

An action's `plan` is then the only statement of when the change is safe. It runs while the change holds its host's
claim, so no other change of netdiag can come between this reading and the steps.
"""

import asyncio

from bot.core.change.action import Refused
from bot.core.change.approval.execution import REPLAN_SECONDS
from bot.core.change.change import Change, Plan
from bot.core.change.policy import RISK_ORDER
from bot.core.hosts.host import Host, HostFailure
from bot.core.report.report import Offer
from bot.engine.change.context import ChangeContext
from bot.engine.change.preflight import add_planning_facts, add_probe_facts, find_failed_precondition
from bot.engine.change.propose import plan_offer


async def plan_again(context: ChangeContext, host: Host, offer: Offer) -> Plan | Refused:
    """The plan that a direct request for this offer would get now."""
    action = context.actions.get(offer.action)
    if action is None:
        return Refused(f'action "{offer.action}" no longer exists')
    snapshot = await context.observer.visit(host, [*action.reads, *action.may_read])
    if isinstance(snapshot, HostFailure):
        return Refused(snapshot.reason, unread=True)
    if action.guide and action.guide.reads_request:
        snapshot = await add_probe_facts(context, host, action.guide.reads_request(offer.params), snapshot)
    return plan_offer(context, offer, await add_planning_facts(context, host, offer, snapshot))


async def find_new_objection(context: ChangeContext, host: Host, change: Change) -> Refused | None:
    """Why the approved change must not run now: its action refuses it, or its card understates what it would do."""
    if not change.plan.replan:
        return None
    try:
        async with asyncio.timeout(REPLAN_SECONDS):
            plan = await plan_again(context, host, Offer(action=change.action, params=change.with_))
            if isinstance(plan, Refused) and plan.unread:
                # Waiting for the missing evidence is pointless if the target itself is gone.
                reason = await find_failed_precondition(context, host, change)
                return Refused(reason) if reason else plan
    except TimeoutError:
        return Refused(f"reading the host took more than {REPLAN_SECONDS} s", unread=True)
    if isinstance(plan, Refused):
        return plan
    if new_effects := [effect for effect in plan.side_effects if effect not in change.plan.side_effects]:
        return Refused(f"the card did not say that {' and that '.join(new_effects[:3])}")
    if RISK_ORDER[plan.risk] > RISK_ORDER[change.plan.risk]:
        return Refused(f"the change was approved as {change.plan.risk} risk, but is now {plan.risk} risk")
    return None
