"""Loads the shell code that a visit runs around the probes' scripts: POSIX sh for dash, bash and busybox ash.

`LIB` is used by both ways to run sections: `TRAY` runs them as a batch under one time limit and one byte limit, and
`HEAD` runs each alone under its own limits. The nonce is sent on standard input only.
"""

from bot.core.visit.file_reads import AWK, FILES, GATHER_ALONE
from bot.core.visit.scripts import read_script

MAX_NETNS = 512
"""Network namespaces that a visit reads. The evidence of a host with more is incomplete."""

_NOW = read_script(__name__, "clock.sh")

_NETNS = read_script(__name__, "find_namespaces.sh", MAX_NETNS=MAX_NETNS)

LIB = _NOW + _NETNS + FILES

TRAY = read_script(__name__, "run_batch.sh")

HEAD = read_script(__name__, "run_visit.sh")

GATHER = {"awk_lib": AWK, "gather_alone": GATHER_ALONE}
"""Variables that a visit also needs if a probe has a `Gather`."""
