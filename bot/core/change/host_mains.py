"""Holds the main functions of the host programs: apply, confirm, inquire, and revert if nobody confirms.

Each is the `main` of a program that also contains the functions of `bot.core.change.host_functions` and those of the
change.

The undo has to work on a host where nothing can be written any more, so it needs no file: the automatic revert has its
whole text in memory, and what it writes down is for people. In the worst case the ledger says less than the host does.
"""

from bot.core.change.host_session import KILLED_AT_LOGOUT, SESSION, SPARE_USER
from bot.core.change.host_tools import PROGRAM_TOOLS
from bot.core.visit.scripts import read_script

APPLY = rf"""{SESSION}
# outlive: make sure that the processes we start from now on survive the end of this session.
outlive() {{
  in_session || return 0
  leave_session "netdiag-$ID.scope" || ! killed_at_logout ||
    refuse unarmed "{KILLED_AT_LOGOUT}: {SPARE_USER.format(user="$WHO")}"
}}

TOOLS='{" ".join(PROGRAM_TOOLS)}'
"""
APPLY += read_script(__name__, "host_apply.sh")

CONFIRM = read_script(__name__, "host_confirm.sh")

INQUIRE = read_script(__name__, "host_inquire.sh")

DEADMAN = read_script(__name__, "host_rollback.sh")
