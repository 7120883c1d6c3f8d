"""Shell program of the `sockstat` probe.

Socket counts are read at the beginning and at the end of the visit. If TCP memory is near its limit, the last sample
also reads which processes use it, in every namespace with TCP sockets.
"""

from bot.core.visit.probe import Gather
from bot.core.visit.scripts import read_script
from bot.probes._text import BARRED, require_tools

NEAR = 70
"""Percentage of `tcp_mem`'s pressure threshold from which the processes that use the memory are read."""

ADRIFT = 100
"""Minimum number of sockets in no kernel table, which must also be more than 30 % of the namespace's sockets, for other
probes to examine that namespace."""

_AT = "/proc/sys/net/ipv4/"

GATHER = Gather(
    ("net/sockstat", "net/sockstat6", "net/protocols"),
    first=(
        "/proc/meminfo", f"{_AT}tcp_rmem", f"{_AT}tcp_mem", f"{_AT}udp_mem", f"{_AT}tcp_max_orphans",
        "/proc/sys/kernel/osrelease", "/proc/self/statm", "/proc/self/status",
    ),
    skips="^([^M]|M[^e])[A-Za-z_()0-9]*: +[0-9]+( kB)?$|^[A-Za-z0-9_-]+ +[0-9]+ {3,}0 |^(UDPLITE|RAW|FRAG)6?: ",
    awk=read_script(__name__, "gather.awk", SOCKSTAT_NEAR_PERCENT=NEAR, SOCKSTAT_MIN_UNLISTED=ADRIFT),
)  # fmt: skip

SCRIPT = require_tools("awk", "grep") + BARRED + read_script(__name__, "find_holders.sh")
