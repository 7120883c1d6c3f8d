"""The commands that show what happened."""

from bot.adapters.slack.language import syntax
from bot.adapters.slack.language.command import CommandWord
from bot.adapters.slack.language.command_groups.shared import RESTART, ROLL_BACK
from bot.adapters.slack.language.command_spec import Access, Arguments, CommandSpec, HelpGroup
from bot.adapters.slack.language.phrasing import collectors
from bot.adapters.slack.language.phrasing.vocabulary import CHANGES, PAST_ACTIONS, REMOVE, SET, SHOW, SYMPTOM
from bot.adapters.slack.language.syntax import TargetSyntax

_TIME = r"\d.*|today|yesterday"

CHANGES_COMMAND = CommandSpec(
    name="changes",
    word=CommandWord.CHANGES,
    group=HelpGroup.HISTORY,
    label="List recent changes",
    example="changes web-1",
    arguments=Arguments("[TARGET] [temporary|lost]", syntax.parse_changes, collectors.collect_filter),
    keywords=(
        "changes|fixes",
        f"{SHOW}|recent|last|latest|status|history change|fixes",
        "fix|change|restart|rollback work|worked|applied|succeed|succeeded|help|status <question>",
        "fix|change|restart|rollback work|worked|applied|succeed|succeeded|help|status <host> <question>",
        "restarted|applied|pruned|rolled-back|reverted|approved <question>",
        f"did someone|somebody|anyone|anybody|we|you {RESTART}|{SET}|{REMOVE}|{ROLL_BACK}|reload <question>",
        f"changed|fixed|done|did !who|<key>|{SYMPTOM} you <question>",
    ),
    access=Access.MEMBER,
    terminal="changes list",
    reserved=True,
)

AUDIT_COMMAND = CommandSpec(
    name="audit",
    word=CommandWord.AUDIT,
    group=HelpGroup.HISTORY,
    label="Search the audit log",
    example="audit web-1 by alice since 2d",
    arguments=Arguments(syntax.AUDIT_USAGE, syntax.parse_audit, collectors.collect_audit_filters),
    keywords=(
        "audit",
        "audit log|trail|entry|entries|record|history|search|verify|export",
        f"who|who's {PAST_ACTIONS}|set|ran",
        f"who|who's {PAST_ACTIONS}|set|ran {CHANGES}|fix|restart|<host>|<key>",
        f"who|who's {PAST_ACTIONS}|set|ran {CHANGES}|fix|restart|<key> <host>",
        (f"{CHANGES}|{PAST_ACTIONS}|approve|do <person>|<duration>|<time> !config|configuration|changed|<host>"),
        f"{CHANGES}|{PAST_ACTIONS}|approve|do <person> {SHOW}",
        "what|which did|has <unknown>|i change|changed|approve|approved|request|requested",
    ),
    access=Access.MEMBER,
    terminal="audit",
    reserved=True,
)

DIFF_COMMAND = CommandSpec(
    name="diff",
    word=CommandWord.DIFF,
    group=HelpGroup.HISTORY,
    label="Show configuration changes",
    example="diff web-1 2h",
    arguments=Arguments("HOST [2h]", TargetSyntax(extra=_TIME), collectors.collect_period, single_host=True),
    keywords=(
        "diff|drift|different|difference",
        "what|what's|whats|anything|something|has changed",
        "did anything|something change",
        "config|configuration change|changed",
        f"config|configuration change|changed {SHOW}|any",
    ),
    access=Access.MEMBER,
    terminal="diff",
)

TIMELINE_COMMAND = CommandSpec(
    name="timeline",
    word=CommandWord.TIMELINE,
    group=HelpGroup.HISTORY,
    label="Show recent events",
    example="timeline web-1 2h",
    arguments=Arguments("TARGET [2h]", TargetSyntax(extra=_TIME), collectors.collect_period),
    keywords=(
        "timeline|event|activity|recap|postmortem",
        "what|what's|whats|anything happened",
        "what|what's|whats|anything changed <duration>|<time> !<host>|you !<thread>",
        f"{SHOW}|any|recent|last incident|alert|event",
        "what|show find|found|diagnosis|result last|latest|recent alert",
    ),
    access=Access.MEMBER,
    terminal="timeline",
    reserved=True,
)

HISTORY_COMMAND = CommandSpec(
    name="history",
    word=CommandWord.HISTORY,
    group=HelpGroup.HISTORY,
    label="Show two weeks of history",
    example="history web-1",
    arguments=Arguments(
        "HOST [FINDING]",
        TargetSyntax(single_host=True, extra=r"(?!today$|yesterday$)[A-Za-z].*"),
        collectors.collect_finding,
        single_host=True,
    ),
    keywords=(
        "history|trend|graph|chart|over-time",
        "history|trend <key>|<topic> <host>",
        "past|previous|earlier|last diagnosis|diagnoses|finding|result|report|problem|issue|incident",
        f"had|happened before {SYMPTOM}|this|<host>",
    ),
    access=Access.MEMBER,
    terminal="history",
    reserved=True,
)
