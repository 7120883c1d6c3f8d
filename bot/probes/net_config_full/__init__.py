"""Reads what `net_config` reads, but in up to 256 namespaces, and with offloads and large firewalls.

It runs before a change is planned, for `netdiag diff`, and when traffic is failing.
"""

from dataclasses import replace

from bot.core.visit.probe import Cost
from bot.probes import net_config

PROBE = replace(
    net_config.PROBE,
    name="net_config_full",
    question="How is the network configured in every namespace?",
    script=net_config.compose_script(full=True),
    cost=Cost.HEAVY,
    timeout=30.0,
    max_bytes=16_777_216,
)
