"""Writes what the card of a change says while it waits for approval. No I/O."""

from collections.abc import Iterator

from bot.adapters.slack.views.approver_notice import join_mentions, mention_element
from bot.adapters.slack.views.blocks import (
    MACHINE_ACTORS,
    Block,
    Element,
    Message,
    actor_mention,
    clock_time,
    end_sentence,
    fixed_width_text,
    header_block,
    notification_text,
    rich_text_block,
    shorten_heading,
    text_line,
    text_run,
)
from bot.adapters.slack.views.card_context import CardContext
from bot.adapters.slack.views.card_progress import format_voters, read_title
from bot.adapters.slack.views.change_details import TEXT_LIMIT, format_command
from bot.core.change.approval import ChangeRecord
from bot.core.change.approvers import Approver
from bot.core.change.change import Change, Plan
from bot.core.change.sequence import list_lasting, list_steps, whole_risk
from bot.core.change.wording import (
    describe_failure,
    describe_keeping,
    describe_others,
    describe_proof,
    describe_undo,
    format_step,
    name_hosts,
)
from bot.core.text import sanitize_text

HEADING_MAX = 150
SHORT_COMMAND = 90
"""Characters of a command that takes two lines on a phone. Longer ones are told in a sentence."""
MAX_COMMANDS = 3


def write_approval_text(record: ChangeRecord, around: CardContext) -> Message:
    """The card without its buttons: what is asked of whom, what runs, and what that means."""
    change = record.change
    head = shorten_heading(f"{name_hosts(change)}: {read_title(change)}?", change.host)
    fits = len(sanitize_text(head, TEXT_LIMIT)) <= HEADING_MAX
    begin = [] if fits else [text_line(text_run(read_title(change), bold=True, most=TEXT_LIMIT))]
    reasons = [text_line(text_run(f"{vote.person}: {vote.why}", most=1_000)) for vote in record.votes if vote.why]
    harm = shorten_heading(f"{change.host}: {change.because}", change.host)
    text = notification_text(
        end_sentence(harm) if change.because and not change.reverts else head,
        f"Approve {format_step(change) or 'a fix'}?" if not change.reverts else "An undo waits for approval.",
        f"{whole_risk(change).capitalize()} risk.",
    )
    blocks = (
        header_block(head if fits else f"{change.host}: approve this fix?"),
        rich_text_block(*begin, text_line(*_ask_approvers(record, around)), *reasons),
        *_describe_steps(change),
        rich_text_block(*_consequences(change)),
    )
    return Message(text, blocks)


def _ask_approvers(record: ChangeRecord, around: CardContext) -> Iterator[Element]:
    """Who shall decide until when, who asked, and why."""
    change = record.change
    if step := format_step(change):
        yield text_run(f"{step.capitalize()}. ", bold=True)
    if record.votes:
        yield text_run(f"{len(record.votes)} of {record.people} approved. ", bold=True)
        yield text_run(f"{format_voters(record)} said yes. ")
    elif record.people > 1:
        yield text_run(f"Needs {record.people} approvals", bold=True)
        yield text_run(f": {record.approval_reason}. " if record.approval_reason else ". ", most=TEXT_LIMIT)
    missing = record.people - len(record.votes)
    asked = around.asked or tuple(Approver(group) for group in record.groups)
    yield from join_mentions(
        [mention_element(one.name, one.slack) for one in asked], "and" if missing == len(asked) else "or"
    )
    yield text_run(", please decide by " if asked else "Please decide by ")
    yield clock_time(change.expires, around.now)
    yield text_run(". ")
    if around.taken_by:
        yield actor_mention(around.taken_by)
        yield text_run(" takes care of it. ")
    yield from name_asker(record)
    because = f", because {change.because}" if change.because and not change.reverts else ""
    said = f": “{change.reason}”" if change.reason else ""
    told = " to undo an earlier fix" if change.reverts else f"{because}{said}"
    yield text_run(end_sentence(f" asked{told}"), most=TEXT_LIMIT)


def name_asker(record: ChangeRecord) -> Iterator[Element]:
    """A person, or the sweep or alert route that asked, with its owner."""
    requester = record.change.requester
    if record.asker.partition(":")[0] in MACHINE_ACTORS:
        yield text_run(f"{requester}'s " if requester != record.asker else "the ", most=120)
        yield actor_mention(record.asker)
    else:
        yield actor_mention(requester)


def _describe_steps(change: Change) -> Iterator[Block]:
    """What runs. If several steps are approved together, each has its own heading and risk, in few lines."""
    if not change.later:
        head = text_line(text_run(f"Runs on {change.host}", bold=True, most=TEXT_LIMIT))
        lines = [text_line(text_run(text, most=TEXT_LIMIT)) for text in _describe_gain(change)]
        yield rich_text_block(head, *_describe_commands(change.plan), *lines)
        return
    for number, step in enumerate(list_steps(change), 1):
        where = f" on {change.host}" if number == 1 else ""
        head = text_line(
            text_run(f"Step {number}{where}: {step.plan.title or step.plan.summary}", bold=True, most=TEXT_LIMIT)
        )
        risk = f"{step.plan.risk.capitalize()} risk: {end_sentence(step.plan.impact)}"
        said = text_line(text_run(" ".join((*_describe_gain(step), risk)), most=TEXT_LIMIT))
        yield rich_text_block(head, *_describe_commands(step.plan), said)


def _describe_commands(plan: Plan) -> Iterator[Element]:
    """The commands if a phone shows them, otherwise a sentence for each."""
    commands = [format_command(argv) for argv in plan.steps]
    if len(plan.told) == len(commands) > 1:
        lines = [text_line(text_run(sentence, most=TEXT_LIMIT)) for sentence in plan.told]
        yield {"type": "rich_text_list", "style": "ordered", "indent": 0, "elements": lines}
    elif len(plan.told) == len(commands):
        yield text_line(text_run(plan.told[0], most=TEXT_LIMIT))
    elif len(commands) <= MAX_COMMANDS and max(map(len, commands)) <= SHORT_COMMAND:
        yield from (fixed_width_text([command]) for command in commands)
    else:
        many = f"{len(commands)} commands" if len(commands) > 1 else "A command"
        yield text_line(text_run(f"{many}, too long for here: see Commands and checks."))


def _describe_gain(change: Change) -> Iterator[str]:
    """What people get by it, and what the playbook says."""
    yield from (end_sentence(said) for said in (change.plan.does, change.say) if said)
    if change.plan.lasting:
        yield "Once that is confirmed, it also lasts after a reboot."


def _consequences(change: Change) -> Iterator[Element]:
    """Risk, rollback and limits, one line each. The last step says what is not fixed: it is there for the others."""
    plan = change.plan
    facts = (
        (f"{plan.risk.capitalize()} risk", "" if change.later else plan.impact),
        ("If a step fails", describe_failure(change)),
        ("Rollback", _describe_rollback(change)),
        ("Does not fix", list_steps(change)[-1].plan.not_fixed),
        ("Not persistent", describe_keeping(change)),
        ("Proof", describe_proof(change)),
        ("Then", describe_others(change) or _describe_next(change)),
    )
    for name, text in facts:
        if text:
            yield text_line(text_run(f"{name}: ", bold=True), text_run(end_sentence(text), most=TEXT_LIMIT))


def _describe_rollback(change: Change) -> str:
    """What a rollback does, and when it is automatic. If a step such as a restart stays, also what that leaves."""
    if not (undo := describe_undo(change)):
        return "none"
    left = [step.plan.undo.does for step in list_steps(change) if step.plan.undo] if list_lasting(change) else []
    automatic = f"It is automatic if netdiag cannot log in for {change.confirm_within} seconds."
    return " ".join(filter(None, (end_sentence(undo), automatic, *left)))


def _describe_next(change: Change) -> str:
    """The next step of the fix, where one approval does not cover it."""
    then = change.then
    return f"{then.title}, which needs an approval of its own" if then and then.expected and then.title else ""
