"""netdiag: finds the cause of network faults on Linux hosts, and fixes them after approval."""

from bot.compat import find_moved_modules

__version__ = "0.4.0.dev0"
"""Also the package's version. It ends in `.dev0` between releases; see docs/contributing/development.md."""

find_moved_modules()
