"""Finds out, for the card of a restart or reload, how it will be verified and whether other replicas are serving."""

from collections.abc import Sequence

from bot.core.change.change import Change, CheckResult, ServiceReview, Workload
from bot.core.change.readiness import WorkloadState
from bot.core.change.replicas import list_possible_replicas
from bot.core.change.sequence import list_steps, list_workloads
from bot.core.change.service_checks import name_check_for
from bot.core.hosts.host import Host, HostFailure
from bot.core.timestamps import format_timestamp
from bot.core.visit.snapshot import Snapshot
from bot.engine.change.context import ChangeContext
from bot.engine.change.replicas import survey_replicas
from bot.engine.change.service_checks import run_service_checks
from bot.engine.change.workloads import read_workloads
from bot.probes.http import HttpFacts


async def review_service(context: ChangeContext, host: Host, change: Change, snapshot: Snapshot) -> ServiceReview:
    """`snapshot` is the one that the change was planned from. The HTTP checks in it are not repeated."""
    at = format_timestamp(context.clock.now())
    workloads = list_workloads(list_steps(change))
    readings = await read_workloads(context, host, workloads)
    items = () if isinstance(readings, HostFailure) else readings.items()
    states = {workload: state for workload, state in items if isinstance(state, WorkloadState)}
    facts = snapshot.facts("http")
    answers = {check.name: check for check in facts.checks} if isinstance(facts, HttpFacts) else {}
    results = await run_service_checks(context, host, states, answers=answers)
    checks = tuple(result for result in results if not result.unread)
    unverified = "" if checks else _explain_missing_check(workloads[0], states.get(workloads[0]), results)
    # A request may be for a rollout, whose order depends on the survey even without a common group or role.
    if change.is_proposed_fix and not list_possible_replicas(context.inventory, host):
        return ServiceReview(at=at, checks=checks, unverified=unverified)
    own_answers = {check.name: check for check in checks if check.kind == "http"}
    survey = await survey_replicas(context, host, workloads[0], own_answers=own_answers)
    return ServiceReview(
        at=at,
        checks=checks,
        unverified=unverified,
        is_down=survey.is_own_down,
        has_serving_replica=bool(survey.list_serving()),
        warning=survey.write_warning(),
    )


def _explain_missing_check(workload: Workload, state: WorkloadState | None, results: Sequence[CheckResult]) -> str:
    if workload.kind == "process":  # it is not meant to return
        return ""
    if state is None:
        return f"responses may not be checked, because the listeners of {workload} could not be read"
    if results:
        return f"responses will not be checked, because the {results[0].label} cannot be run: {results[0].unread}"
    advice = f"an HTTP check named {name_check_for(workload)} under expect.http in the inventory"
    if not state.instance:
        return f"responses will be checked only if a check requests the service's port, or there is {advice}"
    return f"responses will not be checked. To check them, declare {advice}"
