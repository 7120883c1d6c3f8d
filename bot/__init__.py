"""netdiag: finds the cause of network faults on Linux hosts, and fixes them after approval."""

from bot.compat import find_moved_modules

__version__ = "0.3.0.dev0"
"""The version, for the package too. `.dev0` until it is released: docs/development.md, Release."""

find_moved_modules()
