"""Builds the shell program of the `failing_flows` probe: `GATHER` selects the namespaces, and `SCRIPT` reads them."""

from bot.core.visit.probe import Gather
from bot.core.visit.scripts import read_script
from bot.probes._conntrack import LIST_CONNTRACK
from bot.probes._flow import HEX_ADDRESS
from bot.probes._sockets import GROUP_SOCKETS
from bot.probes._text import BARRED, require_tools

GATHER = Gather(
    (),
    awk=read_script(
        __name__,
        "gather.awk",
        FAILING_FLOWS_MAX_COMPARED=300,
        FAILING_FLOWS_MAX_ENTERED=32,
        FAILING_FLOWS_MAX_ROUTINE=2_000,
        FAILING_FLOWS_MAX_OPEN=50_000,
    ),
)

GROUP_UNREPLIED = read_script(__name__, "group_unreplied.awk")
SCRIPT = (
    require_tools("ss", "awk", "ip")
    + BARRED
    + LIST_CONNTRACK
    + read_script(__name__, "read_logs.sh")
    + read_script(__name__, "read_own_log.sh")
    + read_script(
        __name__,
        "read_flows.sh",
        MAX_LISTENING=8,
        GROUP_SOCKETS=GROUP_SOCKETS,
        GROUP_UNREPLIED=GROUP_UNREPLIED,
        FIND_LIMITS=read_script(__name__, "find_limits.awk"),
        FIND_LOCAL=HEX_ADDRESS + read_script(__name__, "find_local.awk"),
        LISTEN_FOR_ERRORS=read_script(__name__, "listen_for_errors.py.txt"),
    )
)
