"""Builds the shell program of the `failing_flows` probe: `GATHER` selects the namespaces, and `SCRIPT` reads them."""

from collections.abc import Iterable

from bot.core.visit.probe import Gather
from bot.core.visit.records import RECORD_FUNCTIONS
from bot.core.visit.scripts import read_script
from bot.probes._shared.conntrack import LIST_CONNTRACK
from bot.probes._shared.flow import HEX_ADDRESS
from bot.probes._shared.logs import LOG_FUNCTIONS, LOG_VALUES
from bot.probes._shared.sockets import ADD_HOLDERS, GROUP_SOCKETS
from bot.probes._shared.text import EXPECT_OUTPUT, REPORT_INACCESSIBLE, require_tools
from bot.probes._shared.upstream import READ_HAPROXY_LOG
from bot.probes.failing_flows.phrases import PHRASES, SERVICES

GATHER = Gather(
    (),
    awk=read_script(
        __name__,
        "gather.awk",
        FAILING_FLOWS_MAX_COMPARED=300,
        FAILING_FLOWS_MAX_ENTERED=32,
        FAILING_FLOWS_MAX_ROUTINE=2_000,
        FAILING_FLOWS_MAX_OPEN=50_000,
        FAILING_FLOWS_MAX_ROWS=1_000,
        FAILING_FLOWS_MAX_USED=100,
    ),
)

LOG_WINDOW_MINUTES = 30
GROUP_UNREPLIED = read_script(__name__, "group_unreplied.awk")
READ_LINES = read_script(__name__, "read_lines.awk", LOOK_BACK_SECONDS=60 * LOG_WINDOW_MINUTES)
MATCH_AGE = read_script(__name__, "match_age.awk")


def compose_describer(phrases: Iterable[str]) -> str:
    """awk functions that reduce a log line to these phrases."""
    return LOG_VALUES + read_script(
        __name__, "describe_line.awk", PHRASES="|".join(phrases), SERVICES="|".join(SERVICES)
    )


FIND_LIMITS = (
    compose_describer(PHRASES)
    + READ_LINES
    + READ_HAPROXY_LOG
    + read_script(__name__, "match_limits.awk")
    + MATCH_AGE
    + read_script(__name__, "find_limits.awk")
)
_LOG_LIMITS = {"MAX_LOGS": 30, "MAX_LINES": 500, "MAX_LOG_BYTES": 100_000, "LOOK_BACK_MINUTES": LOG_WINDOW_MINUTES}
_MAX_OLDER_LOGS = 10
_SELECT_LOGS = read_script(
    __name__, "select_logs.awk", CURRENT_SECONDS=12, MAX_LOGS=_LOG_LIMITS["MAX_LOGS"], MAX_OLDER_LOGS=_MAX_OLDER_LOGS
)


def compose_log_reader(awk_program: str) -> str:
    """Shell code that defines `read_logs`, which passes the recent logs through this program."""
    return (
        LOG_FUNCTIONS
        + read_script(__name__, "list_logs.sh", MAX_LISTING_SECONDS=3, SELECT_LOGS=_SELECT_LOGS)
        + read_script(
            __name__,
            "read_logs.sh",
            MAX_READING_SECONDS=2,
            MAX_LOG_OWNERS=16,
            MAX_OLDER_LOGS=_MAX_OLDER_LOGS,
            FIND_LIMITS=awk_program,
            READ_DIRECTORY=read_script(__name__, "read_directory.sh", **_LOG_LIMITS),
            **_LOG_LIMITS,
        )
    )


READ_LOGS = compose_log_reader(FIND_LIMITS) + read_script(__name__, "read_own_log.sh")
FLOW_FUNCTIONS = (
    require_tools("ss", "awk", "ip")
    + EXPECT_OUTPUT
    + ADD_HOLDERS
    + read_script(
        __name__,
        "watch.sh",
        MAX_LISTENING=8,
        GROUP_SOCKETS=GROUP_SOCKETS,
        LISTEN_FOR_ERRORS=read_script(__name__, "host/listen_for_errors.py"),
    )
)
"""Shell functions. They need those of `UNPRIVILEGED`."""
SCRIPT = (
    FLOW_FUNCTIONS
    + REPORT_INACCESSIBLE
    + LIST_CONNTRACK
    + READ_LOGS
    + RECORD_FUNCTIONS
    + read_script(
        __name__,
        "read_flows.sh",
        LISTENING_SECONDS=2,
        GROUP_UNREPLIED=GROUP_UNREPLIED,
        FIND_LOCAL=HEX_ADDRESS + read_script(__name__, "find_local.awk"),
    )
)
