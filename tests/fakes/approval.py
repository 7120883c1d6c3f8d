"""People, a policy and a change to decide about, for tests that need an approval."""

from datetime import datetime, timedelta
from typing import Any

from bot.core.change.approval import ChangeRecord, Conditions, Transitioned, create_proposal
from bot.core.change.change import Change, HostCheck, Plan
from bot.core.change.policy import ApproverGroup, Policy, PolicyRule, RuleApproval
from bot.core.hosts.host import Host
from bot.core.people import AccountStatus, Actor
from bot.core.report.report import Risk
from bot.core.timestamps import format_timestamp
from tests.fakes.clock import START

HOST = Host(name="node-3", address="192.0.2.13", labels={"role": "ingress"}, groups=("ingress",))
ALICE = "T0TEAM:U0ALICE"
BOB = "T0TEAM:U0BOB"
CAROL = "T0TEAM:U0CAROL"
DAVE = "T0TEAM:U0DAVE"

POLICY = Policy(
    version="1" * 64,
    people={
        "alice": frozenset({"slack:U0ALICE", "terminal:alice"}),
        "bob": frozenset({"slack:U0BOB", "terminal:bob"}),
        "carol": frozenset({"slack:T0TEAM:U0CAROL"}),
        "dave": frozenset({"slack:U0DAVE"}),
    },
    groups={"net-oncall": ApproverGroup(("alice", "bob", "carol"))},
    rules=(
        PolicyRule("all", frozenset({Risk.LOW, Risk.MEDIUM}), RuleApproval(1, ("net-oncall",), 1800)),
        PolicyRule("all", frozenset({Risk.HIGH}), RuleApproval(2, ("net-oncall",), 900)),
    ),
)
"""alice, bob and carol are on call, dave is not. Low and medium risk need one of them, high risk needs two."""


def make_slack_account(
    user_id: str, *, ineligible_reason: str = "", usergroups: frozenset[str] = frozenset()
) -> AccountStatus:
    return AccountStatus(Actor("slack", user_id), ineligible_reason, usergroups)


def make_terminal_account(name: str) -> AccountStatus:
    return AccountStatus(Actor("terminal", name))


def make_plan(risk: Risk = Risk.LOW, *, reversible: bool = True) -> Plan:
    check = HostCheck(about="net.core.somaxconn", argv=("sysctl", "-n", "net.core.somaxconn"), expect="128")
    return Plan(
        steps=(("sysctl", "-w", "net.core.somaxconn=4096"),),
        precondition=(check,),
        inverse=(("sysctl", "-w", "net.core.somaxconn=128"),) if reversible else (),
        verify=(check.model_copy(update={"expect": "4096"}),),
        risk=risk,
        summary="net.core.somaxconn 128 -> 4096",
        impact="none",
    )


def build_change(
    risk: Risk = Risk.LOW, *, reversible: bool = True, requester: str = "dave", now: datetime = START, **fields: Any
) -> Change:
    values: dict[str, Any] = {
        "id": "c0ffee01",
        "nonce": "n0nce",
        "host": HOST.name,
        "host_key": "SHA256:abc",
        "action": "sysctl.set",
        "with": {"key": "net.core.somaxconn", "value": "4096"},
        "plan": make_plan(risk, reversible=reversible),
        "finding": "backlog-capped",
        "fingerprint": "f1",
        "playbook": "listen-queue",
        "playbook_revision": "r1",
        "policy_version": POLICY.version,
        "requester": requester,
        "created": format_timestamp(now),
        "expires": format_timestamp(now + timedelta(seconds=1800)),
    }
    return Change(**(values | fields))


def make_conditions(now: datetime = START, policy: Policy = POLICY, halted: str = "", host: Host = HOST) -> Conditions:
    return Conditions(now, policy, host, halted)


def make_pending_record(
    planned: Change | None = None, *, requester: str = f"slack:{DAVE}", conditions: Conditions | None = None
) -> ChangeRecord:
    planned = planned or build_change()
    decision = create_proposal(
        planned, conditions or make_conditions(host=HOST.model_copy(update={"name": planned.host})), requester=requester
    )
    assert isinstance(decision, Transitioned), decision
    return decision.record
