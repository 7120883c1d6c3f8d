"""Runs the part of a probe that handles names which users or containers choose, without root's privileges.

A quoting mistake in such a part then gives a user only the rights that they already had. The shell
functions take a constant script, run it with `sh`, and return its output and exit status:

- `run_as_process PID SCRIPT [ARGUMENT…]` runs it as the user of that process, or as nobody if the process has another
  root directory. Its input is the command line of the process, and it starts in the same working directory.
- `run_as_owner PATH SCRIPT [ARGUMENT…]` runs it as the user who controls a path from a directory listing. It starts in
  the parent directory, and its first argument is `./NAME`.
- `run_as_nobody SCRIPT [ARGUMENT…]` runs it as nobody, with the caller's input.

The status is 125 if the script could not be started, and 137 if it ran out of time. It has no capabilities, cannot
write to a file, and gets none of the caller's variables. The other user can tamper with it, so the caller must
treat its output as that user's text, and label each line with where it came from.

The script can call:

- `with_file PATH COMMAND…`, which runs the command with a regular file as its input. For a process, the path means what
  it means to that process, and no symlink leads out of its root. Patterns for such files begin with `"$root"`.
  The status is 1 if there is no regular file, and `$DENIED` (13) if the user may not read it.
- `read_arguments`, then `option_values PATTERN` and `restore_line_breaks VALUE`, to search the command line.
- `make_absolute PATH` and `make_printable NAME`, which set `$absolute` and `$printable`.

A probe first calls `may_read logs`, `may_read configuration` or `may_read files`. That fails if the host's owner has
turned such reads off, or if the host cannot drop privileges, and prints a line for `split_not_read`.
"""

import re

from bot.core.gate.requests import LIMITS
from bot.core.visit.scripts import read_script

NOBODY = 65_534
DENIED_STATUS = 13
MAX_SECONDS = 3
MAX_KILOBYTES = 262_144
MAX_BYTES = 4 * 1024 * 1024

_SUPERVISE = read_script(
    __name__, "_unprivileged.supervise.sh", MAX_SECONDS=MAX_SECONDS, MAX_KILOBYTES=MAX_KILOBYTES, MAX_BYTES=MAX_BYTES
)
_FILE_FUNCTIONS = read_script(
    __name__,
    "_unprivileged.files.sh",
    DENIED=DENIED_STATUS,
    OPEN_PINNED=read_script(__name__, "_unprivileged.open_pinned.py.txt"),
)
UNPRIVILEGED = read_script(
    __name__,
    "_unprivileged.run.sh",
    NOBODY=NOBODY,
    LIMITS_FILE=LIMITS,
    SUPERVISE=_SUPERVISE,
    FILE_FUNCTIONS=_FILE_FUNCTIONS,
)
"""Shell functions that run a script without privileges: `run_as_process`, `run_as_owner` and `run_as_nobody`."""

CANNOT_DROP = "the host needs setsid, and a setpriv or nsenter that can drop privileges"
_NOT_READ = re.compile(r"^not-read (logs|configuration|files) (denied|unsafe|private)(?:\n|\Z)", re.MULTILINE)
_SUBJECTS = {"logs": "logs were", "configuration": "configuration files were", "files": "files of other users were"}
_REASONS = {
    "denied": "{subject} not read: the host's limits have the line `deny {kind}`",
    "unsafe": "{subject} not read: " + CANNOT_DROP,
    "private": "{subject} not read: they are missing, or not readable without privileges",
}


def split_not_read(text: str) -> tuple[str, list[str]]:
    """Remove the lines that `may_read` printed. Return the remaining text, and the reasons for `unseen`."""
    found = dict.fromkeys(_NOT_READ.findall(text))
    reasons = [_REASONS[why].format(subject=_SUBJECTS[kind], kind=kind) for kind, why in found]
    return _NOT_READ.sub("", text), reasons
