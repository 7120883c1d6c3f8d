"""The result of comparing a client's open connections with the entries of IPVS or conntrack."""

from bot.core.visit.probe import Facts
from bot.core.visit.units import Seconds


class ForgottenConnections(Facts):
    """Connections that are open on the client, but have no entry in a table that they depend on."""

    table: str = ""
    """Which table it is: "IPVS" or "conntrack"."""
    setting: str = ""
    """The name of its timeout, such as "the IPVS tcp timeout"."""
    count: int = 0
    """Number of such connections."""
    idle: Seconds[int] = 0
    """The longest time for which one of them has received nothing."""
    timeout: Seconds[int] = 0
    """The table's timeout for established connections."""
    keepalive_time: Seconds[int] = 0
    """The idle time before their first keepalive probe; 0 unless they are known to use keepalive."""
    needed_timeout: Seconds[int] = 0
    """A timeout that would have kept them; 0 if the current one is long enough, or none can be."""
