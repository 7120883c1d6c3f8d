"""Loads the shell and awk code that reads the declarations on a host. Visits, changes and the gate share it."""

from bot.core.visit.scripts import read_script
from bot.core.visit.unprivileged import LIMITS_PATH, UNUSED_GROUP

RUNBOOKS_PATH = f"{LIMITS_PATH.rpartition('/')[0]}/runbooks"
MAX_DECLARATIONS = 50
"""The most checks on a host, and likewise the most scripts."""
MAX_CHECK_SECONDS = 30
MAX_SCRIPT_SECONDS = 540
"""With the time for its own checks, a step then stays within the ten minutes that a plan may ask for."""

WORD_FUNCTIONS = read_script(__name__, "words.awk")
"""awk: defines `quote` and `bits`."""

_PARSE_AWK = WORD_FUNCTIONS + read_script(
    __name__,
    "parse.awk",
    MAX_DECLARATIONS=MAX_DECLARATIONS,
    CHECK_SECONDS=15,
    MAX_CHECK_SECONDS=MAX_CHECK_SECONDS,
    SCRIPT_SECONDS=60,
    MAX_SCRIPT_SECONDS=MAX_SCRIPT_SECONDS,
)
READ_DECLARATIONS = read_script(
    __name__,
    "declarations.sh",
    LIMITS_FILE=LIMITS_PATH,
    UNUSED_GROUP=UNUSED_GROUP,
    DECLARED_PATH="/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
    PARSE_RUNBOOKS=_PARSE_AWK,
)
"""sh: defines `read_declarations`, and the functions that decide whether a declared program may run."""

SCRIPT_COMMAND = "netdiag-script"
"""The command of a plan for which the host program runs `RUN_SCRIPT`. Its words name a script, and never a path."""
RUN_SCRIPT = READ_DECLARATIONS + read_script(__name__, "run_script.sh")
SCRIPT_TOOLS = ("awk", "env", "head", "readlink", "sed", "setsid", "sha256sum", "stat")
