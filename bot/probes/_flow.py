"""Begins the scripts of the probes that are asked about one connection.

The connection is in the shell variables that `bot.core.path.flow.ask_about` sets.
"""

import ipaddress

from bot.core.path.question import is_address
from bot.core.visit.probe import ParseError

ENTER_FLOW = r"""
[ -n "${flow_to:-}" ] || { echo unasked; exit 0; }
at() { if [ "$flow_pid" -gt 0 ]; then nsenter -t "$flow_pid" -n "$@"; else "$@"; fi; }
[ "$flow_pid" = 0 ] || at true 2>/dev/null || {
  echo "the network namespace cannot be entered: permission denied" >&2; exit 1
}
"""
"""Shell code that ends a script without a connection, and the function `at`, which runs a command in its namespace."""

HEX_ADDRESS = r"""
  function hexadecimal(to,   part, m, i, k, hex) { # as IPVS prints an address
    if (to !~ /:/) { split(to, part, "."); return sprintf("%02X%02X%02X%02X", part[1], part[2], part[3], part[4]) }
    # all eight groups in full
    sub(/^:/, "", to); sub(/:$/, "", to); m = split(to, part, ":")
    for (i = 1; i <= m; i++) for (k = part[i] == "" ? 9 - m : 1; k; k--)
      hex = hex ":" substr("0000" part[i], length(part[i]) + 1)
    return "[" substr(hex, 2) "]"
  }
"""
"""An awk function for /proc/net/ip_vs and ip_vs_conn."""


def require_address(text: str) -> str:
    """Return an address that a host reported. Raises ParseError for other text, which must not reach the next host."""
    if not is_address(text):
        raise ParseError(f"expected an address, got {text[:60]!r}")
    return text


def parse_hex_address(text: str) -> str:
    """Parse an address of /proc/net/ip_vs or ip_vs_conn. Raises ValueError or ParseError."""
    plain = text.strip("[]")
    return require_address(str(ipaddress.ip_address(plain if ":" in plain else bytes.fromhex(plain))))
