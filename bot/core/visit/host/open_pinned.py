# Runs a command with a regular file as its standard input. Exits with status 1 for a symlink or any other kind of file.
#
# Arguments: PATH COMMAND [ARGUMENT...]
#
# Opening a FIFO can block, and opening a device can have side effects. O_PATH pins the inode without opening it, and
# /proc/self/fd then opens that same inode, even if PATH was replaced after the check.
# Python ignores SIGPIPE, and the command would inherit that, so the default is restored.
#
# This text is part of released change steps, so it must not be reformatted.
# ruff: noqa: E701, S606
# fmt: off

import os, signal, stat, sys
pin = os.open(sys.argv[1], os.O_PATH | os.O_NOFOLLOW)
if not stat.S_ISREG(os.fstat(pin).st_mode): sys.exit(1)
os.dup2(os.open("/proc/self/fd/%d" % pin, os.O_RDONLY), 0)
signal.signal(signal.SIGPIPE, signal.SIG_DFL)
os.execvp(sys.argv[2], sys.argv[2:])
