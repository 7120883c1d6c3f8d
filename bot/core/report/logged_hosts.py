"""Summarises a run's hosts for the audit log. The log is kept forever, so large runs are abbreviated."""

import hashlib
from collections import Counter
from collections.abc import Mapping
from typing import Any

from bot.core.canonical_json import write_canonical_json
from bot.core.report.order import sort_worst_first
from bot.core.report.report import Report, Status

MAX_LOGGED_HOSTS = 100


def summarize_hosts_for_audit(report: Report) -> Mapping[str, Any]:
    """Each host's status and findings. Large runs log only counts, the worst hosts and a hash of the full list."""
    result_by_host = {
        host.host: {"status": str(host.status), "findings": [finding.id for finding in host.findings]}
        for host in report.hosts
    }
    if len(result_by_host) <= MAX_LOGGED_HOSTS:
        return {"hosts": result_by_host}
    non_ok_hosts = [host.host for host in sort_worst_first(report.hosts) if host.status is not Status.OK]
    return {
        "hosts": {name: result_by_host[name] for name in non_ok_hosts[:MAX_LOGGED_HOSTS]},
        "statuses": dict(Counter(str(host.status) for host in report.hosts)),
        "all_hosts": hashlib.sha256(write_canonical_json(result_by_host)).hexdigest(),
    }
