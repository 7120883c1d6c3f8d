"""What the audit log keeps of the hosts of a run. The log is kept for ever, so a large run is logged in short."""

import hashlib
from collections import Counter
from collections.abc import Mapping
from typing import Any

from bot.core.canonical_json import write_canonical_json
from bot.core.report.order import sort_worst_first
from bot.core.report.report import Report, Status

MOST_LOGGED = 100
"""Hosts that an entry names."""


def log_hosts(report: Report) -> Mapping[str, Any]:
    """The status and the findings of each host.

    Of a run with more than a hundred: how many have each status, those that are not ok, the worst first, and the hash
    (SHA-256 over RFC 8785 JSON) of what a smaller run would have.
    """
    hosts = {
        host.host: {"status": str(host.status), "findings": [one.id for one in host.findings]} for host in report.hosts
    }
    if len(hosts) <= MOST_LOGGED:
        return {"hosts": hosts}
    unhealthy = [host.host for host in sort_worst_first(report.hosts) if host.status is not Status.OK][:MOST_LOGGED]
    return {
        "hosts": {name: hosts[name] for name in unhealthy},
        "statuses": dict(Counter(str(host.status) for host in report.hosts)),
        "all_hosts": hashlib.sha256(write_canonical_json(hosts)).hexdigest(),
    }
