"""Helpers for the nginx pod on the demo's node-3, and for what its clients count."""

import pytest

from netdiag_demo.fleet.client_counts import count_requests

RECREATE_POD = "sh /etc/netdiag-demo/pod.sh remove nginx && service nginx start"
"""Creates a new network namespace, with somaxconn 128 and new counters."""
SECONDS = 3.0
"""Longer than one stall of nginx."""
PERIODS = 10


async def clients_fail(instance: int) -> None:
    """Wait for a period in which more than a hundred requests fail."""
    for _ in range(PERIODS):
        counts = await count_requests(instance, "node-3", SECONDS)
        if counts.failed > 100:
            return
    pytest.fail(f"the clients are not failing: {counts}")


async def clients_recover(instance: int) -> None:
    """Wait for a period in which hundreds of requests are served and none fails. A restart itself fails some."""
    for _ in range(PERIODS):
        counts = await count_requests(instance, "node-3", SECONDS)
        if counts.served > 300 and not counts.failed:
            return
    pytest.fail(f"the clients did not recover: {counts}")
