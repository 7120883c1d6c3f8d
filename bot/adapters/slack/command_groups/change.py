"""The commands that request a change."""

from bot.adapters.slack.command import CommandWord
from bot.adapters.slack.command_groups.shared import RESTART
from bot.adapters.slack.command_spec import Access, Arguments, CommandSpec, HelpGroup, JobKind
from bot.adapters.slack.phrasing.vocabulary import IPVS, REAL_SERVER, REMOVE, SET
from bot.adapters.slack.syntax import ChangeSyntax

_SCRIPT = "script|runbook"


def _build_change_arguments(action: str, usage: str) -> Arguments:
    return Arguments(usage, ChangeSyntax(action), action=action)


SET_COMMAND = CommandSpec(
    name="set",
    word=CommandWord.PROPOSE,
    group=HelpGroup.CHANGE,
    label="Set a sysctl",
    example="set web-1 net.core.somaxconn=4096 because INC-42",
    arguments=_build_change_arguments("sysctl.set", "HOST KEY=VALUE because REASON"),
    keywords=(
        f"{SET} sysctl|kernel-parameter|kernel-setting|<key>",
        f"{SET} conntrack|backlog|accept-queue|listen-queue|listen-backlog",
        "<assignment>",
        "sysctl <assignment>",
        "set <host> !<topic>|<interface>",
    ),
    access=Access.POLICY_USER,
    kind=JobKind.CHANGE,
    terminal="propose",
    essential=True,
)

PRUNE_COMMAND = CommandSpec(
    name="prune",
    word=CommandWord.PROPOSE,
    group=HelpGroup.CHANGE,
    label="Prune an IPVS real server",
    example="prune lb-1 10.96.0.10:80 10.244.1.7:80 because INC-42",
    arguments=_build_change_arguments("ipvs.prune", "HOST SERVICE SERVER because REASON"),
    keywords=(
        "prune",
        f"{REMOVE} {REAL_SERVER}|{IPVS}|<endpoint>",
        f"{REMOVE} {REAL_SERVER}|{IPVS}|server stale|dead|old|<endpoint>|<address>",
        f"take out|out-of|off {REAL_SERVER}|{IPVS}|<endpoint> !look",
        # Without "on lb-1", the real server would be mistaken for the host to change.
        f"{REMOVE}|take from|out-of pool on <host> <two-ends> !look",
    ),
    access=Access.POLICY_USER,
    kind=JobKind.CHANGE,
    terminal="propose",
)

DRAIN_COMMAND = CommandSpec(
    name="drain",
    word=CommandWord.PROPOSE,
    group=HelpGroup.CHANGE,
    label="Drain an IPVS real server",
    example="drain lb-1 10.96.0.10:80 10.244.1.7:80 because CHG-42",
    arguments=_build_change_arguments("ipvs.drain", "HOST SERVICE SERVER because REASON"),
    keywords=(
        "drain",
        f"drain {REAL_SERVER}|{IPVS}|<endpoint>",
        f"{REMOVE}|take|pull from|out-of rotation !look",
    ),
    access=Access.POLICY_USER,
    kind=JobKind.CHANGE,
    terminal="propose",
)

TIMEOUTS_COMMAND = CommandSpec(
    name="timeouts",
    word=CommandWord.PROPOSE,
    group=HelpGroup.CHANGE,
    label="Set IPVS timeouts",
    example="timeouts lb-1 tcpfin=30 because INC-42",
    arguments=_build_change_arguments("ipvs.timeouts", "HOST [TCP TCPFIN UDP] [tcpfin=30s ...] because REASON"),
    keywords=(f"{SET} timeout|tcpfin !<key>", f"{SET} timeout|tcpfin {IPVS}|tcp|udp|fin|fin-wait|fin_wait !<key>"),
    access=Access.POLICY_USER,
    kind=JobKind.CHANGE,
    terminal="propose",
)

RESTART_COMMAND = CommandSpec(
    name="restart",
    word=CommandWord.PROPOSE,
    group=HelpGroup.CHANGE,
    label="Restart a service",
    example="restart web-1 nginx because INC-42",
    arguments=_build_change_arguments("service.restart", "HOST SERVICE because REASON"),
    keywords=(
        "restart",
        f"{RESTART} <host>|<unknown>|<name>|service|daemon|unit|systemctl !container|pod|{REAL_SERVER}",
        f"{RESTART} <host> <unknown>|<name> !container|pod|{REAL_SERVER}",
    ),
    access=Access.POLICY_USER,
    kind=JobKind.CHANGE,
    terminal="propose",
)

SCRIPT_COMMAND = CommandSpec(
    name="script",
    word=CommandWord.PROPOSE,
    group=HelpGroup.CHANGE,
    label="Run a declared script",
    example="script web-1 unban address=203.0.113.9 because INC-42",
    arguments=_build_change_arguments("script.run", "HOST NAME [NAME=VALUE ...] because REASON"),
    keywords=(
        "run|execute|launch|trigger script",
        "run|execute|launch|trigger script declared|custom|own",
        f"run|execute|launch|trigger {_SCRIPT} <name>|<unknown>",
    ),
    access=Access.POLICY_USER,
    kind=JobKind.CHANGE,
    terminal="propose",
)

PROPOSE_COMMAND = CommandSpec(
    name="propose",
    word=CommandWord.PROPOSE,
    group=HelpGroup.CHANGE,
    label="Request any other change",
    example="propose",
    arguments=_build_change_arguments("", "HOST ACTION [NAME=VALUE ...] because REASON"),
    keywords=(
        "propose !fix",
        "request|propose|make change",
        "reload|modprobe",
        "restart|bounce container|pod",
        f"add|create|replace|point|{SET}|{REMOVE} route|default-route|gateway",
        f"{SET}|bring mtu|<interface>",
        "kill|close|terminate process|pid|<number>|socket|connection|close-wait|close_wait",
        "load module",
    ),
    access=Access.POLICY_USER,
    kind=JobKind.CHANGE,
    terminal="propose",
)
