"""Helpers for the nginx pod on the demo's node-3, and for what its clients count."""

import pytest

from netdiag_demo.fleet.client_counts import count_requests

RECREATE_POD = "sh /etc/netdiag-demo/pod.sh remove nginx && service nginx start"
"""Creates a new network namespace, with somaxconn 128 and new counters."""
WINDOW = 3.0
"""Seconds for which a diagnosis must sample the pod. Its nginx pauses for 2 s at a time. A shorter window can end
before the queue drains. nginx then looks too slow for a longer queue to help, and no fix is proposed."""
PERIOD_SECONDS = 3.0
"""Longer than one stall of nginx."""
MAX_PERIODS = 10


async def wait_for_client_failures(instance: int) -> None:
    """Wait for a period in which more than a hundred requests fail."""
    for _ in range(MAX_PERIODS):
        counts = await count_requests(instance, "node-3", PERIOD_SECONDS)
        if counts.failed > 100:
            return
    pytest.fail(f"the clients are not failing: {counts}")


async def wait_for_client_recovery(instance: int) -> None:
    """Wait for a period in which hundreds of requests are served and none fails. A restart itself fails some."""
    for _ in range(MAX_PERIODS):
        counts = await count_requests(instance, "node-3", PERIOD_SECONDS)
        if counts.served > 300 and not counts.failed:
            return
    pytest.fail(f"the clients did not recover: {counts}")
