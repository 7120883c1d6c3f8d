"""The table of Slack commands. Parsing, dispatch, help and the reference page all come from it.

Help lists the commands in this order. If a sentence fits two equally well, the earlier one is offered first.
"""

from collections.abc import Mapping

from bot.adapters.slack import syntax
from bot.adapters.slack.command import Command, CommandWord
from bot.adapters.slack.command_spec import Access, Arguments, CommandSpec, JobKind
from bot.adapters.slack.phrasing import collectors
from bot.adapters.slack.phrasing.vocabulary import (
    ACTION_KEYWORDS,
    ALERTS,
    CHANGES,
    CHECK,
    HEALTH,
    HOSTS,
    IPVS,
    REAL_SERVER,
    REMOVE,
    RESUME,
    SET,
    SHOW,
    STOP,
    SWEEPS,
    SYMPTOM,
)
from bot.adapters.slack.syntax import ChangeSyntax, TargetSyntax
from bot.adapters.slack.typed_changes import ChangeVerb
from bot.core.faults import silence

_NO_ARGUMENTS = Arguments("", syntax.parse_nothing, collectors.collect_nothing)
_IN_THREAD = Arguments("", syntax.parse_thread_command, collectors.collect_nothing)
_TARGET = Arguments("TARGET", TargetSyntax(), collectors.collect_target)
_HOST_FILTER = Arguments("[HOST]", TargetSyntax(required=False, single_host=True), collectors.collect_filter)
_CHANGE_FILTER = Arguments("[TARGET]", TargetSyntax(required=False), collectors.collect_change_filter)
_ID = Arguments("ID", syntax.parse_id, collectors.collect_id)
_STARTS_WITH_DIGIT = r"\d.*"

_CONNECTIVITY_WORDS = (
    "access|connect|connecting|connectivity|curl|get-to|hit|mtr|path|ping|reach|reachability|reachable|reaching|"
    "talk|talking|telnet|trace|traceroute|unreachable"
)
_RESTART = "restart|bounce|recycle|kick|cycle"
_SILENCE = "silence|mute|snooze|suppress|quiet|shush|hush"
_UNSILENCE = "unsilence|unmute|unsnooze"
_ROLL_BACK = "rollback|roll-back|roll|undo|revert|reverse|back-out|put-back|put-it-back|change-it-back"
_APPROVAL_WORDS = (
    "approve|approval|deny|reject|decline|pending|waiting|awaiting|outstanding|sign-off|lgtm|proposal|proposed"
)
_PAST_ACTION_WORDS = (
    "applied|approved|changed|denied|did|done|made|pruned|rejected|requested|restarted|reverted|rolled-back|touched"
)
_SCRIPT = "script|runbook"


def _build_change_arguments(
    name: str, action: str, positional: tuple[str, ...], usage: str, collect: collectors.Collector
) -> Arguments:
    """The arguments of a change request. `positional` are the parameters that can be given by position."""
    verb = ChangeVerb(action, positional, f"{name} {usage}")
    return Arguments(usage, ChangeSyntax(verb), collect, action)


COMMANDS: tuple[CommandSpec, ...] = (
    CommandSpec(
        name="diagnose",
        word=CommandWord.RUN,
        label="Diagnose a host",
        example="diagnose web-1",
        arguments=Arguments(
            "TARGET [PLAYBOOK ...] [NAME=VALUE ...]", syntax.parse_diagnosis, collectors.collect_diagnosis
        ),
        keywords=(
            f"{SYMPTOM} <host>|<all>|<topic>",
            f"{SYMPTOM} <host>|<all> <topic> !{SHOW}",
            f"{HEALTH} <host>|<topic>",
            f"{CHECK} <all>",
            "diagnose|diagnosis|diagnostic|troubleshoot|debug|investigate",
            "run playbook|runbook|nagios|plugin <host> !<name>|<unknown>",
            "nagios|plugin check|run <host>",
        ),
        access=Access.GUEST,
        handler=lambda bot, request: bot.runs.run(request.job),
        kind=JobKind.RUN,
        terminal="diagnose",
        essential=True,
    ),
    CommandSpec(
        name="path",
        word=CommandWord.PATH,
        label="Test a connection",
        example="path web-1 db-1:5432",
        arguments=Arguments("FROM TO:PORT|URL [capture]", syntax.parse_path, collectors.collect_path, single_host=True),
        keywords=(
            "path|trace|traceroute|mtr",
            "test connection|connectivity !<host>",
            f"{_CONNECTIVITY_WORDS}|between|from <host>|<endpoint>|<address>|<name> <two-ends>",
            (
                f"{_CONNECTIVITY_WORDS}|between|from <host>|<endpoint>|<address>|<name> "
                f"{SYMPTOM}|{CHECK}|{HEALTH}|can <two-ends>"
            ),
            f"{_CONNECTIVITY_WORDS}|between|from <host> {SYMPTOM} <topic> <two-ends>",
            "<host> to <host>|<endpoint>|<address> <two-ends>",
            f"<host> to <host>|<endpoint>|<address> {SYMPTOM} <two-ends>",
            "<host> <endpoint>",
            (
                f"{_CONNECTIVITY_WORDS}|{CHECK}|{HEALTH}|answering|responding|return|returning "
                "<endpoint> !<known-endpoint>"
            ),
        ),
        access=Access.GUEST,
        handler=lambda bot, request: bot.runs.run(request.job),
        kind=JobKind.RUN,
        terminal="path",
        essential=True,
        reserved=True,
    ),
    CommandSpec(
        name="sockets",
        word=CommandWord.SOCKETS,
        label="Count socket fds",
        example="sockets web-1",
        arguments=_TARGET,
        keywords=(
            "socket|fd|descriptor|file-descriptor|open-file|lsof|netstat|ss",
            "count|how-many|number|most|top socket|fd|descriptor|file-descriptor|open-file|connection",
            "socket-fds !<exact-playbook>",
            "count|how-many socket-fds",
            f"{SHOW} open connection",
        ),
        access=Access.GUEST,
        handler=lambda bot, request: bot.runs.run(request.job),
        kind=JobKind.RUN,
        terminal="sockets",
        essential=True,
    ),
    CommandSpec(
        name="queues",
        word=CommandWord.QUEUES,
        label="Check listen queues",
        example="queues web-1",
        arguments=_TARGET,
        keywords=("queue|listen-queues|accept-queue|backlog|listener|listening", "listen-queue !<exact-playbook>"),
        access=Access.GUEST,
        handler=lambda bot, request: bot.runs.run(request.job),
        kind=JobKind.RUN,
        terminal="queues",
        essential=True,
    ),
    CommandSpec(
        name="sysctl",
        word=CommandWord.SYSCTL,
        label="Show a sysctl",
        example="sysctl web-1 somaxconn",
        arguments=Arguments("TARGET [KEY]", TargetSyntax(extra=r".+"), collectors.collect_key),
        keywords=("sysctl|kernel-parameter|kernel-setting|tunable", "<key>", f"{SHOW}|value <key>"),
        access=Access.GUEST,
        handler=lambda bot, request: bot.runs.run(request.job),
        kind=JobKind.RUN,
        terminal="sysctl",
    ),
    CommandSpec(
        name="set",
        word=CommandWord.PROPOSE,
        label="Set a sysctl",
        example="set web-1 net.core.somaxconn=4096 because INC-42",
        arguments=_build_change_arguments(
            "set", "sysctl.set", (), "HOST KEY=VALUE because REASON", collectors.collect_setting
        ),
        keywords=(
            f"{SET} sysctl|kernel-parameter|kernel-setting|<key>",
            f"{SET} conntrack|backlog|accept-queue|listen-queue|listen-backlog",
            "<assignment>",
            "sysctl <assignment>",
            "<key> to <number>",
            "set <host> !<topic>|<interface>",
        ),
        access=Access.POLICY_USER,
        handler=lambda bot, request: bot.change_requests.propose(request.job),
        kind=JobKind.CHANGE,
        terminal="propose",
        essential=True,
    ),
    CommandSpec(
        name="ipvs-table",
        word=CommandWord.IPVS_TABLE,
        label="Show the IPVS table",
        example="ipvs-table lb-1",
        arguments=Arguments("TARGET [ADDRESS]", TargetSyntax(extra=r"[\d\[].*|.*[:*].*"), collectors.collect_address),
        keywords=(
            "ipvs-table|ipvsadm|virtual-server|virtual-service|real-server|backend",
            f"{SHOW}|table {IPVS}|{REAL_SERVER}",
            f"status|state {IPVS} <host>",
            f"{SHOW} {IPVS} timeout|table|{REAL_SERVER}",
        ),
        access=Access.GUEST,
        handler=lambda bot, request: bot.runs.run(request.job),
        kind=JobKind.RUN,
        aliases=("ipvsadm",),
        terminal="ipvs-table",
    ),
    CommandSpec(
        name="prune",
        word=CommandWord.PROPOSE,
        label="Prune an IPVS real server",
        example="prune lb-1 10.96.0.10:80 10.244.1.7:80 because INC-42",
        arguments=_build_change_arguments(
            "prune",
            "ipvs.prune",
            ("service", "real_server"),
            "HOST SERVICE SERVER because REASON",
            collectors.collect_real_server,
        ),
        keywords=(
            "prune",
            f"{REMOVE} {REAL_SERVER}|{IPVS}|<endpoint>",
            f"{REMOVE} {REAL_SERVER}|{IPVS}|server stale|dead|old|<endpoint>|<address>",
            f"take out|out-of|off {REAL_SERVER}|{IPVS}|<endpoint> !look",
            # Without "on lb-1", the real server would be mistaken for the host to change.
            f"{REMOVE}|take from|out-of pool|rotation on <host> <two-ends> !look",
        ),
        access=Access.POLICY_USER,
        handler=lambda bot, request: bot.change_requests.propose(request.job),
        kind=JobKind.CHANGE,
        terminal="propose",
        essential=True,
    ),
    CommandSpec(
        name="timeouts",
        word=CommandWord.PROPOSE,
        label="Set IPVS timeouts",
        example="timeouts lb-1 tcpfin=30 because INC-42",
        arguments=_build_change_arguments(
            "timeouts", "ipvs.timeouts", (), "HOST tcpfin=30 because REASON", collectors.collect_timeouts
        ),
        keywords=(f"{SET} timeout|tcpfin !<key>", f"{SET} timeout|tcpfin {IPVS}|tcp|udp|fin|fin-wait|fin_wait !<key>"),
        access=Access.POLICY_USER,
        handler=lambda bot, request: bot.change_requests.propose(request.job),
        kind=JobKind.CHANGE,
        terminal="propose",
        essential=True,
    ),
    CommandSpec(
        name="restart",
        word=CommandWord.PROPOSE,
        label="Restart a service",
        example="restart web-1 nginx because INC-42",
        arguments=_build_change_arguments(
            "restart", "service.restart", ("unit",), "HOST SERVICE because REASON", collectors.collect_unit
        ),
        keywords=(
            "restart",
            f"{_RESTART} <host>|<unknown>|<name>|service|daemon|unit|systemctl !container|pod|{REAL_SERVER}",
            f"{_RESTART} <host> <unknown>|<name> !container|pod|{REAL_SERVER}",
        ),
        access=Access.POLICY_USER,
        handler=lambda bot, request: bot.change_requests.propose(request.job),
        kind=JobKind.CHANGE,
        terminal="propose",
    ),
    CommandSpec(
        name="script",
        word=CommandWord.PROPOSE,
        label="Run a declared script",
        example="script web-1 unban address=203.0.113.9 because INC-42",
        arguments=_build_change_arguments(
            "script", "script.run", ("script",), "HOST NAME [NAME=VALUE ...] because REASON", collectors.collect_script
        ),
        keywords=(
            "run|execute|launch|trigger script",
            "run|execute|launch|trigger script declared|custom|own",
            f"run|execute|launch|trigger {_SCRIPT} <name>|<unknown>",
        ),
        access=Access.POLICY_USER,
        handler=lambda bot, request: bot.change_requests.propose(request.job),
        kind=JobKind.CHANGE,
        terminal="propose",
    ),
    CommandSpec(
        name="propose",
        word=CommandWord.PROPOSE,
        label="Request any other change",
        example="propose",
        arguments=_build_change_arguments(
            "propose", "", ("action",), "HOST ACTION [NAME=VALUE ...] because REASON", collectors.collect_action
        ),
        keywords=(
            "propose !fix",
            "request|propose|make change",
            *(pattern for patterns in ACTION_KEYWORDS.values() for pattern in patterns),
        ),
        access=Access.POLICY_USER,
        handler=lambda bot, request: bot.change_requests.propose(request.job),
        kind=JobKind.CHANGE,
        terminal="propose",
    ),
    CommandSpec(
        name="approve",
        word=CommandWord.APPROVE,
        label="Find pending approvals",
        example="approve",
        arguments=_CHANGE_FILTER,
        keywords=(
            _APPROVAL_WORDS,
            f"{_APPROVAL_WORDS} {CHANGES}|fix|request|<host>|<all>",
            f"{_APPROVAL_WORDS} {CHANGES}|fix|request|restart <host>",
            "apply|accept|confirm|cancel|withdraw fix|change|it|that|request|restart !<all>",
            "apply|accept|confirm|cancel|withdraw fix|change|request|restart <host>",
            "yes|go-ahead|do-it|fix-it|ship-it|proceed <thread> !<host>",
        ),
        access=Access.MEMBER,
        handler=lambda bot, request: bot.changes.link_pending(request.command.target),
        aliases=("deny", "reject"),
        terminal="changes list --pending",
    ),
    CommandSpec(
        name="rollback",
        word=CommandWord.UNDO,
        label="Roll back a change",
        example="rollback web-1",
        arguments=_CHANGE_FILTER,
        keywords=(
            _ROLL_BACK,
            f"{_ROLL_BACK} {CHANGES}|fix|<host>|<key>|it|that",
            f"{_ROLL_BACK} {CHANGES}|fix|<key>|sysctl|<topic> <host>",
            "can rolled-back|undone|reverted",
            "put|change|set|switch back !<number>",
            "put|change|set|switch back <key> !<number>",
        ),
        access=Access.MEMBER,
        handler=lambda bot, request: bot.changes.roll_back(request.origin, request.command),
        aliases=("undo", "revert"),
        terminal="rollback",
        essential=True,
    ),
    CommandSpec(
        name="halt",
        word=CommandWord.HALT,
        label="Stop all changes",
        example="halt bad rollout",
        arguments=Arguments("REASON", syntax.parse_halt, collectors.collect_halt),
        keywords=(
            f"halt|stop|freeze|kill-switch|killswitch|emergency-stop !<host>|<unknown>|{SWEEPS}|{ALERTS}",
            f"halt !{SWEEPS}",
            f"{STOP} {CHANGES}|<all>|bot !{SWEEPS}|{ALERTS}|<host>",
            f"{STOP} {CHANGES} <all> !{SWEEPS}|{ALERTS}",
        ),
        access=Access.APPROVER,
        handler=lambda bot, request: bot.orders.set_kill_switch(request),
        kind=JobKind.CONTROL,
        terminal="halt",
        essential=True,
        reserved=True,
    ),
    CommandSpec(
        name="resume",
        word=CommandWord.RESUME,
        label="Allow changes again",
        example="resume",
        arguments=_NO_ARGUMENTS,
        keywords=(
            f"resume|continue|unhalt|unfreeze !{SWEEPS}|{ALERTS}",
            f"{RESUME} {CHANGES}|halt|freeze !{SWEEPS}|{ALERTS}",
            "clear|lift|release|reset|turn-off|disable kill-switch|killswitch|halt|freeze",
        ),
        access=Access.APPROVER,
        handler=lambda bot, request: bot.orders.set_kill_switch(request),
        kind=JobKind.CONTROL,
        terminal="resume",
        essential=True,
        reserved=True,
    ),
    CommandSpec(
        name="watch",
        word=CommandWord.RUN,
        label="Watch for an intermittent fault",
        example="watch web-1 for 2m",
        arguments=Arguments("TARGET [PLAYBOOK ...] [for 2m]", syntax.parse_watch_command, collectors.collect_watch),
        keywords=(
            "watch|monitor|observe|keep-an-eye !every|daily|hourly",
            f"watch|monitor|observe|keep-an-eye {SYMPTOM}|<duration> !every|daily|hourly",
            f"watch|monitor|observe|keep-an-eye {SYMPTOM}|<duration> <host> !every|daily|hourly",
            "sample <host> <duration>",
        ),
        access=Access.GUEST,
        handler=lambda bot, request: bot.runs.watch(request.job),
        kind=JobKind.WATCH,
        terminal="diagnose --for",
    ),
    CommandSpec(
        name="again",
        word=CommandWord.AGAIN,
        label="Repeat the thread's diagnosis",
        example="again",
        arguments=_IN_THREAD,
        keywords=(
            "again|repeat|rerun|re-run|recheck|re-check|retry|refresh|still|better|fixed|resolved <thread> !<host>",
            "repeat|rerun|re-run diagnosis <thread> !<host>",
            "how-about|what-about|and now <thread> !<host>|<topic>",
        ),
        access=Access.GUEST,
        handler=lambda bot, request: bot.runs.run(request.job),  # the parser substitutes the thread's command
        kind=JobKind.RUN,
    ),
    CommandSpec(
        name="evidence",
        word=CommandWord.EVIDENCE,
        label="Show the evidence for the thread's diagnosis",
        example="evidence",
        arguments=_IN_THREAD,
        keywords=(
            "why|how-come|explain|detail|proof|prove|reason|cause|caused|root-cause|mean|more <thread> !<other-host>",
            f"why|how-come|explain|cause|caused|causing {SYMPTOM}|happen|happened|think <thread> !<other-host>",
            "how|what know|sure|find|found|based <thread> !<other-host>",
            "evidence !<host>",
            "evidence <thread>",
            "evidence diagnosis <thread>",
        ),
        access=Access.GUEST,
        handler=lambda bot, request: bot.show_evidence(request),
    ),
    CommandSpec(
        name="hosts",
        word=CommandWord.HOSTS,
        label="List hosts and their status",
        example="hosts",
        arguments=Arguments("[TARGET]", TargetSyntax(required=False, from_thread=False), collectors.collect_filter),
        keywords=(
            "inventory|overview|dashboard",
            "add|register host|node|machine !route",
            f"hosts|nodes|servers|machines|group|fleet !<host>|{CHECK}|<topic>",
            f"list|show|which|what|how-many {HOSTS}|group !<topic>|{SYMPTOM}",
            f"list|show|which|what {HOSTS} status|manage|managed|monitor|monitored|monitoring|know|available|have",
            f"status|summary <all>|hosts|nodes !{CHECK}",
        ),
        access=Access.GUEST,
        handler=lambda bot, request: bot.queries.list_hosts(request.command.target),
        aliases=("inventory",),
        terminal="hosts",
        reserved=True,
    ),
    CommandSpec(
        name="pods",
        word=CommandWord.PODS,
        label="List a node's pods",
        example="pods web-1",
        arguments=_TARGET,
        keywords=("pod|namespace|netns", f"list|show|which|what pod|namespace|container !{SYMPTOM}"),
        access=Access.GUEST,
        handler=lambda bot, request: bot.runs.run(request.job),
        kind=JobKind.RUN,
        terminal="pods",
    ),
    CommandSpec(
        name="changes",
        word=CommandWord.CHANGES,
        label="List recent changes",
        example="changes web-1",
        arguments=_HOST_FILTER,
        keywords=(
            "changes|fixes",
            f"{SHOW}|recent|last|latest|status|history change|fixes",
            "fix|change|restart|rollback work|worked|applied|succeed|succeeded|help|status <question>",
            "fix|change|restart|rollback work|worked|applied|succeed|succeeded|help|status <host> <question>",
            "restarted|applied|pruned|rolled-back|reverted|approved <question>",
            f"changed|fixed|done|did !who|<key>|{SYMPTOM} you <question>",
        ),
        access=Access.MEMBER,
        handler=lambda bot, request: bot.queries.list_changes(request.command.target),
        terminal="changes list",
        reserved=True,
    ),
    CommandSpec(
        name="audit",
        word=CommandWord.AUDIT,
        label="Search the audit log",
        example="audit web-1 by alice since 2d",
        arguments=Arguments(syntax.AUDIT_USAGE, syntax.parse_audit, collectors.collect_audit_filters),
        keywords=(
            "audit",
            "audit log|trail|entry|entries|record|history|search|verify|export",
            f"who|who's {_PAST_ACTION_WORDS}|set|ran",
            f"who|who's {_PAST_ACTION_WORDS}|set|ran {CHANGES}|fix|restart|<host>|<key>",
            f"who|who's {_PAST_ACTION_WORDS}|set|ran {CHANGES}|fix|restart|<key> <host>",
            (
                f"{CHANGES}|{_PAST_ACTION_WORDS}|approve|do <person>|<duration>|<time> "
                "!config|configuration|changed|<host>"
            ),
            f"{CHANGES}|{_PAST_ACTION_WORDS}|approve|do <person> {SHOW}",
            "what|which did|has <unknown>|i change|changed|approve|approved|request|requested",
        ),
        access=Access.MEMBER,
        handler=lambda bot, request: bot.changes.show_audit_log(request.origin, request.command),
        terminal="audit list",
        reserved=True,
    ),
    CommandSpec(
        name="diff",
        word=CommandWord.DIFF,
        label="Show configuration changes",
        example="diff web-1 2h",
        arguments=Arguments(
            "HOST [2h]", TargetSyntax(extra=_STARTS_WITH_DIGIT), collectors.collect_period, single_host=True
        ),
        keywords=(
            "diff|drift|different|difference",
            "what|what's|whats|anything|something|has changed",
            "did anything|something change",
            "config|configuration change|changed",
            f"config|configuration change|changed {SHOW}|any",
        ),
        access=Access.MEMBER,
        handler=lambda bot, request: bot.show_diff(request),
        terminal="diff",
    ),
    CommandSpec(
        name="timeline",
        word=CommandWord.TIMELINE,
        label="Show recent events",
        example="timeline web-1 2h",
        arguments=Arguments("TARGET [2h]", TargetSyntax(extra=_STARTS_WITH_DIGIT), collectors.collect_period),
        keywords=(
            "timeline|event|activity|recap|postmortem",
            "what|what's|whats|anything happened",
            "what|what's|whats|anything changed <duration>|<time> !<host>|you !<thread>",
            f"{SHOW}|any|recent|last incident|alert|event",
            "what|show find|found|diagnosis|result last|latest|recent alert",
        ),
        access=Access.MEMBER,
        handler=lambda bot, request: bot.timelines.show(request.origin, request.command, request.job.key),
        terminal="timeline",
        reserved=True,
    ),
    CommandSpec(
        name="history",
        word=CommandWord.HISTORY,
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
        handler=lambda bot, request: bot.show_history(request),
        terminal="history",
        reserved=True,
    ),
    CommandSpec(
        name="silence",
        word=CommandWord.SILENCE,
        label="Silence notifications",
        example="silence web-1 for 2h because maintenance",
        arguments=Arguments(silence.USAGE, syntax.parse_silence, collectors.collect_silence),
        keywords=(
            _SILENCE,
            f"{_SILENCE}|ignore <host>|<all>|<duration>|{ALERTS}",
            f"{STOP}|don't|no {ALERTS}|telling|reporting",
            f"{STOP}|don't|no {ALERTS}|telling|reporting <host>",
            "put maintenance <host>",
        ),
        access=Access.POLICY_USER,
        handler=lambda bot, request: bot.orders.add_silence(request),
        kind=JobKind.CONTROL,
        terminal="silence add",
        reserved=True,
    ),
    CommandSpec(
        name="silences",
        word=CommandWord.SILENCES,
        label="List silences",
        example="silences",
        arguments=_NO_ARGUMENTS,
        keywords=(
            "silences|silenced|muted|mutes|snoozed",
            f"{SHOW}|is silences|silenced|muted|snoozed",
            # The list has the id that ending a silence needs.
            f"{_UNSILENCE} !<id>",
            f"end|remove|cancel|delete|lift|stop|{RESUME} silence|mute|silencing|muting !<id>",
            f"{RESUME} {ALERTS}",
        ),
        access=Access.GUEST,
        handler=lambda bot, _request: bot.orders.list_silences(),
        kind=JobKind.CONTROL,
        terminal="silence list",
        reserved=True,
    ),
    CommandSpec(
        name="unsilence",
        word=CommandWord.UNSILENCE,
        label="End a silence",
        example="unsilence 3f9a2c",
        arguments=_ID,
        keywords=(f"{_UNSILENCE} <id>", "end|remove|cancel|delete|lift silence|mute <id>"),
        access=Access.POLICY_USER,
        handler=lambda bot, request: bot.orders.end_silence(request),
        kind=JobKind.CONTROL,
        terminal="silence end",
        reserved=True,
    ),
    CommandSpec(
        name="expect",
        word=CommandWord.EXPECT,
        label="Accept one finding as expected",
        example="expect web-1 connections-failing to=10.0.0.9:514 because retired",
        arguments=Arguments(silence.EXPECT_USAGE, syntax.parse_expect, collectors.collect_expected_finding),
        keywords=("expect <name>", "accept|mark expected|normal|known"),
        access=Access.POLICY_USER,
        handler=lambda bot, request: bot.orders.add_expected(request),
        kind=JobKind.CONTROL,
        terminal="expected add",
    ),
    CommandSpec(
        name="expected",
        word=CommandWord.EXPECTED,
        label="List expected findings",
        example="expected",
        arguments=_HOST_FILTER,
        keywords=("expected finding", "list|show expected", "remove|delete expected finding !<id>"),
        access=Access.GUEST,
        handler=lambda bot, request: bot.orders.list_expected(request.command.target),
        kind=JobKind.CONTROL,
        terminal="expected list",
    ),
    CommandSpec(
        name="unexpect",
        word=CommandWord.UNEXPECT,
        label="Remove an expected finding",
        example="unexpect 3f9a2c",
        arguments=_ID,
        keywords=("unexpect <id>", "remove|delete expected <id>"),
        access=Access.POLICY_USER,
        handler=lambda bot, request: bot.orders.end_silence(request),
        kind=JobKind.CONTROL,
        terminal="expected remove",
    ),
    CommandSpec(
        name="sweeps",
        word=CommandWord.SWEEPS,
        label="List sweeps",
        example="sweeps",
        arguments=_NO_ARGUMENTS,
        keywords=(
            SWEEPS,
            f"{SWEEPS} {SHOW}|{CHECK}|next|when",
        ),
        access=Access.GUEST,
        handler=lambda bot, _request: bot.orders.list_sweeps(),
        kind=JobKind.CONTROL,
        terminal="sweep",
        reserved=True,
    ),
    CommandSpec(
        name="sweep",
        word=CommandWord.SWEEP,
        label="Run, pause or resume a sweep",
        example="sweep nightly pause 2h router move",
        arguments=Arguments("NAME now | pause 2h REASON | resume", syntax.parse_sweep, collectors.collect_sweep),
        keywords=(f"run|start|trigger|{STOP}|{RESUME} {SWEEPS}", f"sweep now|{STOP}|{RESUME}", "run sweep now|nightly"),
        access=Access.POLICY_USER,
        handler=lambda bot, request: bot.orders.control_sweep(request),
        kind=JobKind.CONTROL,
        terminal="sweep",
        reserved=True,
    ),
    CommandSpec(
        name="playbooks",
        word=CommandWord.PLAYBOOKS,
        label="List playbooks",
        example="playbooks",
        arguments=_NO_ARGUMENTS,
        keywords=(
            "playbook|runbook|scripts !<host>",
            f"{SHOW}|available playbook|runbook|scripts|checks|plugin",
            "what|which can detect|find|diagnose|check|problem !<host>",
        ),
        access=Access.GUEST,
        handler=lambda bot, _request: bot.queries.list_playbooks(),
        terminal="playbooks list",
        reserved=True,
    ),
    CommandSpec(
        name="status",
        word=CommandWord.STATUS,
        label="Check netdiag itself",
        example="status",
        arguments=_NO_ARGUMENTS,
        keywords=(
            "status|version|doctor|ping|uptime|halted|frozen !<host>|<all>|<endpoint>|<address>|<name>",
            f"itself|yourself|bot|netdiag {CHECK}|{HEALTH}|running|working !<host>",
            "are you alive|there|up|ok|online|working|running|healthy !<host>",
            f"kill-switch|killswitch|{CHANGES} on|active|halted|stopped|frozen|allowed|paused <question> !<host>",
        ),
        access=Access.GUEST,
        handler=lambda bot, request: bot.queries.show_status(request.origin.actor),
        terminal="status",
        reserved=True,
    ),
    CommandSpec(
        name="help",
        word=CommandWord.HELP,
        label="Show help",
        example="help all",
        arguments=Arguments("[all]", syntax.parse_help, collectors.collect_help),
        keywords=(
            "help|command|usage|manual|doc|documentation|guide|cheat-sheet|option|man !<host>",
            "started|init|setup|install|demo !<host>",
            "what|what's can you|i|netdiag do|ask !<host> !<thread>",
            "how use|work|works you|this|netdiag|bot !<host>",
            "who|what are you !<host>",
            "where|how start|begin !<host>|<unknown>",
            "new on-call|here !<host>",
        ),
        access=Access.GUEST,
        handler=lambda bot, request: bot.queries.show_help(request.command),
        aliases=("?", "-h", "--help"),
        terminal="--help",
        reserved=True,
    ),
    CommandSpec(
        name="",
        word=CommandWord.FORM,
        label="Open the diagnosis form",
        example="",
        arguments=_NO_ARGUMENTS,
        keywords=("form", "form diagnosis"),
        access=Access.GUEST,
        handler=lambda bot, request: bot.queries.offer_form(request.command),
    ),
)

BY_NAME: Mapping[str, CommandSpec] = {name: spec for spec in COMMANDS for name in (spec.name, *spec.aliases)}


def find_spec(command: Command) -> CommandSpec:
    if command.is_watch:
        return BY_NAME["watch"]
    specs = (spec for spec in COMMANDS if spec.word is command.word)
    return next(spec for spec in specs if spec.arguments.action in ("", *command.playbooks))


def inbox_kind(command: Command) -> str:
    return find_spec(command).kind.value
