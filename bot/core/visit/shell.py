r"""Holds the shell code that a visit runs on a host around the scripts of the probes: POSIX sh for dash, bash, busybox
ash.

`LIB` is used by both ways to run sections: `TRAY` runs all together under one time limit and one byte limit, and `HEAD`
runs each alone under its own limits. The nonce is sent on standard input only.
"""

from bot.core.visit.file_reads import AWK, FILES, GATHER_ALONE
from bot.core.visit.scripts import read_script

MAX_NETNS = 512
"""Network namespaces that a visit reads. The evidence of a host with more is incomplete."""

_NOW = read_script(__name__, "clock.sh")

# One ls reads all links and, if needed, the sizes of the descriptor tables (shown since Linux 6.2).
# For a link that cannot be read, ls prints no arrow. Only numbers and these paths reach the `eval`.
# Without root most links are closed, but everybody may read the network files of a process: two processes whose net/dev
# has the same inode are in the same namespace.
_NETNS = read_script(__name__, "find_namespaces.sh").replace("MOST", str(MAX_NETNS))

LIB = _NOW + _NETNS + FILES

TRAY = read_script(__name__, "run_batch.sh")

HEAD = read_script(__name__, "run_visit.sh")

GATHER = {"awk_lib": AWK, "gather_alone": GATHER_ALONE}
"""Variables that a visit also needs if a probe has a `Gather`."""
