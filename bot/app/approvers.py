"""Checks that the policy's users are full Slack members, and that every rule has enough approvers."""

import asyncio
from collections.abc import AsyncIterator, Collection, Iterator, Mapping

from bot.adapters.slack.outbound.api import SlackApi
from bot.adapters.slack.outbound.on_call import SlackUsergroups
from bot.adapters.slack.outbound.users import SlackDirectory
from bot.adapters.slack.preflight import PreflightRow
from bot.app.system import AccountDirectory
from bot.core.change.policy import Policy, approver_groups, find_person
from bot.core.people import USER_NOT_FOUND_ERRORS, AccountStatus
from bot.core.text import format_count, format_first_names
from bot.engine.ports.on_call import OnCallUnknown

SUBJECT = "people"
GROUP_NOT_FOUND_ERROR = "no_such_subteam"


async def check_people(api: SlackApi, policy: Policy) -> AsyncIterator[PreflightRow]:
    slack_identities: list[tuple[str, str]] = []
    for person, keys in policy.people.items():
        slack_identities += [(person, key) for key in sorted(keys) if key.startswith("slack:")]
    directory = SlackDirectory(api)
    accounts = await asyncio.gather(
        *(directory.get_account(_qualify_with_team(key, api.me.team)) for _, key in slack_identities)
    )
    lookup_failed = False
    for (person, key), account in zip(slack_identities, accounts, strict=True):
        if account.ineligible_reason:
            row = _describe_ineligible(person, key.rpartition(":")[2], account)
            _, failed, _, _ = row
            if failed is None:
                lookup_failed = True
            yield row
    full_members = [
        (person, account)
        for (person, _), account in zip(slack_identities, accounts, strict=True)
        if not account.ineligible_reason
    ]
    if full_members:
        member_labels = [f"{person} is @{account.actor.display}" for person, account in full_members]
        yield (
            SUBJECT,
            False,
            f"{format_count(len(full_members), 'full member')}: {format_first_names(member_labels, 12)}",
            "",
        )
    members_by_group: dict[str, Collection[str]] = {}
    for name in approver_groups(policy):
        group = policy.groups[name]
        members_by_group[name] = group.people
        if group.slack_usergroup:
            member_keys = await SlackUsergroups(api).list_on_call(group.slack_usergroup)
            if isinstance(member_keys, OnCallUnknown):
                subject = f"{name}: {group.slack_usergroup}"
                if member_keys.code == GROUP_NOT_FOUND_ERROR:
                    advice = f"fix the slack_usergroup of {name} in policy.yaml"
                    yield SUBJECT, True, f"{subject}: there is no such user group", advice
                else:
                    yield SUBJECT, None, f"{subject}: {member_keys.reason}", "try again later"
                    lookup_failed = True
                member_keys = ()
            members_by_group[name] = {member for key in member_keys if (member := find_person(policy, key))}
    if not lookup_failed:
        eligible_people = {person for person, _ in full_members} | await _list_terminal_users(policy)
        for row in _find_unsatisfiable_rules(policy, members_by_group, eligible_people):
            yield row


def _qualify_with_team(key: str, team: str) -> str:
    user_id = key.removeprefix("slack:")
    return key if ":" in user_id else f"slack:{team}:{user_id}"


def _describe_ineligible(person: str, user_id: str, account: AccountStatus) -> PreflightRow:
    if account.lookup_error in USER_NOT_FOUND_ERRORS:
        advice = "copy the ID from the user's Slack profile (More, Copy member ID) into policy.yaml"
        return SUBJECT, True, f"{person}: there is no Slack user with the ID {user_id}", advice
    if account.lookup_error:
        return SUBJECT, None, f"{person}: {user_id} {account.ineligible_reason}", "try again later"
    advice = f"only full members may approve: run `netdiag people remove {person}`, or use another ID"
    return SUBJECT, True, f"{person}: {user_id} {account.ineligible_reason}", advice


async def _list_terminal_users(policy: Policy) -> set[str]:
    logins = [(person, key) for person, keys in policy.people.items() for key in keys if key.startswith("terminal:")]
    return {person for person, key in logins if not (await AccountDirectory().get_account(key)).ineligible_reason}


def _find_unsatisfiable_rules(
    policy: Policy, members_by_group: Mapping[str, Collection[str]], eligible_people: Collection[str]
) -> Iterator[PreflightRow]:
    for rule in policy.rules:
        if rule.approve is None:
            continue
        approvers = sorted(
            {person for name in rule.approve.groups for person in members_by_group[name]} & set(eligible_people)
        )
        if len(approvers) < rule.approve.quorum:
            groups = " or ".join(rule.approve.groups)
            names = f"only {', '.join(approvers)}" if approvers else "nobody"
            problem = f"{rule.location}: {rule.approve.quorum} of {groups} must approve, but {names} can"
            advice = "add an approver with `netdiag people add`; until then, these changes cannot be approved"
            yield SUBJECT, True, problem, advice
