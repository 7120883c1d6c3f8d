"""Shell program of the `socket_fds` probe.

`GATHER` chooses the processes whose descriptor tables are read, by the size of the table and by whether the process
leads a session. `SCRIPT` reads them, compares the sockets with the kernel's lists, and reads more only if a socket
remains unexplained.
"""

from bot.core.visit.file_reads import SIZES
from bot.core.visit.probe import Gather
from bot.core.visit.scripts import read_script
from bot.probes._text import STAT_LINES, require_tools

LARGE = 100
"""Descriptor tables above this size are always read, and so are the states of the sockets of a process with more than
this: they may show a leak."""
SHOWN = 128
"""Approximate number of processes in the result: those with the most sockets, and every owner of a listener."""

# Kernels before 6.2 do not report the sizes, so every table is read. `spare` is the number of TCP sockets in no list.
GATHER = Gather(
    ("net/sockstat", "net/sockstat6", "net/snmp", "pid/stat"),
    more=SIZES,
    awk=read_script(__name__, "gather.awk").replace("LARGE", str(LARGE)),
)

SCRIPT = (
    require_tools("awk", "grep", "find", "ls")
    + f"stat='{STAT_LINES}'\n"
    + f"large={LARGE} shown={SHOWN}\n"
    + read_script(__name__, "count_sockets.sh")
)
