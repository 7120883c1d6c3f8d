"""Defines the bot's own metrics and serves them to Prometheus.

The registry is private, so that libraries cannot add metrics. Labels must have low cardinality: no hosts, run IDs or
free text. Label combinations beyond `MAX_COMBINATIONS` are counted as `other`.
"""

import asyncio
import platform
import time
from collections.abc import Awaitable, Callable, Mapping
from functools import partial
from itertools import islice
from typing import Any

import structlog
from aiohttp import hdrs, web
from prometheus_client import CollectorRegistry, Counter, Gauge, Histogram, ProcessCollector
from prometheus_client.exposition import choose_encoder

from bot import __version__
from bot.adapters.http.server import Handler, Reply, has_valid_token

MAX_COMBINATIONS = 500
CACHE_SECONDS = 1.0
TIMEOUT_SECONDS = 10.0
BUCKETS = (0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 120)

COUNTERS: Mapping[str, tuple[str, tuple[str, ...]]] = {
    "visits": ("Programs run on hosts, by purpose (visit, change) and outcome", ("kind", "outcome")),
    "ssh_trips": ("SSH round trips", ()),
    "slack_calls": ("Calls to Slack's Web API", ("method", "outcome")),
    "slack_unposted": ("Slack messages that could not be posted, by reason", ("reason",)),
    "http_requests": ("HTTP requests served", ("route", "status")),
    "alerts_received": ("Alerts received, including repeats, by whether a route matched", ("routed",)),
    "alert_diagnoses": ("Diagnoses started by alerts", ("outcome",)),
    "alerts_held": ("Times an alert message was delayed by the hourly rate limit", ()),
    "audit_entries": ("Audit log entries written since startup, by kind", ("event",)),
    "proposals": ("Changes proposed since startup", ()),
    "refusals": ("Refusals since startup, by subject", ("what",)),
}
HISTOGRAMS: Mapping[str, tuple[str, tuple[str, ...]]] = {
    "visit_seconds": ("Duration of programs run on hosts, in seconds", ("kind",)),
    "http_seconds": ("Duration of HTTP requests, in seconds", ("route",)),
}
GAUGES: Mapping[str, tuple[str, tuple[str, ...]]] = {
    "build_info": ("Always 1; the labels carry the version", ("version", "python")),
    "ready": ("1 if the readiness check passes, otherwise 0", ("check",)),
    "changes": ("Changes by state", ("state",)),
    "audit_seq": ("Sequence number of the last audit log entry", ()),
    "store_bytes": ("Size of the SQLite store, including its write-ahead log", ()),
    "queue": ("Queued items, by queue", ("where",)),
    "upkeep": ("Outstanding maintenance tasks, by kind", ("need",)),
    "findings_open": ("Open faults, by finding and severity", ("finding", "severity")),
    "hosts": ("Hosts in the sweep's last run, by status", ("sweep", "status")),
    "sweep_last_run_timestamp_seconds": ("Scheduled time of the sweep's last run, as a Unix timestamp", ("sweep",)),
    "sweep_last_seconds": ("Duration of the sweep's last run, in seconds", ("sweep",)),
    "sweep_missed": ("Missed runs of the sweep in the last seven days", ("sweep",)),
}

log = structlog.get_logger()


class Metrics:
    """Implements `Meter` and renders the metrics for Prometheus."""

    def __init__(self) -> None:
        self.registry = CollectorRegistry()
        kinds: Any = ((Counter, COUNTERS), (partial(Histogram, buckets=BUCKETS), HISTOGRAMS), (Gauge, GAUGES))
        self._metrics: dict[str, Any] = {
            name: create(f"netdiag_{name}", *arguments, registry=self.registry)
            for create, definitions in kinds
            for name, arguments in definitions.items()
        }
        self._label_sets: dict[str, set[tuple[str, ...]]] = {name: set() for name in self._metrics}
        ProcessCollector(registry=self.registry)
        self.set("build_info", 1, version=__version__, python=platform.python_version())

    def count(self, name: str, /, amount: float = 1, **labels: str) -> None:
        self._labelled_metric(name, labels).inc(amount)

    def observe(self, name: str, value: float, /, **labels: str) -> None:
        self._labelled_metric(name, labels).observe(value)

    def set(self, name: str, value: float, /, **labels: str) -> None:
        self._labelled_metric(name, labels).set(value)

    def replace(self, name: str, values: Mapping[tuple[str, ...], float], /) -> None:
        """Replace all series of a gauge. Those beyond the limit are summed under the label `other`."""
        self._metrics[name].clear()
        self._label_sets[name].clear()
        _, labels = GAUGES[name]
        for label_values, value in islice(values.items(), MAX_COMBINATIONS):
            self.set(name, value, **dict(zip(labels, label_values, strict=True)))
        # A sum of timestamps or durations would be meaningless.
        if len(values) > MAX_COMBINATIONS and not name.endswith("_seconds"):
            self.set(name, sum(islice(values.values(), MAX_COMBINATIONS, None)), **dict.fromkeys(labels, "other"))

    def _labelled_metric(self, name: str, labels: Mapping[str, str]) -> Any:
        metric = self._metrics[name]
        if not labels:
            return metric
        label_values = tuple(labels.values())
        seen = self._label_sets[name]
        if label_values not in seen and len(seen) >= MAX_COMBINATIONS:
            labels = dict.fromkeys(labels, "other")
        else:
            seen.add(label_values)
        return metric.labels(**labels)


def metrics_handler(metrics: Metrics, token: str | None, refresh: Callable[[], Awaitable[None]]) -> Handler:
    """Return the handler of `GET /metrics`.

    `refresh` updates the gauges, at most once every `CACHE_SECONDS` seconds.
    """
    lock = asyncio.Lock()
    refreshed_at = -CACHE_SECONDS

    async def handle(request: web.BaseRequest) -> Reply:
        nonlocal refreshed_at
        if token is not None and not has_valid_token(request, token):
            message = "missing or wrong token: send Authorization: Bearer with the value of NETDIAG_METRICS_TOKEN"
            return Reply.refusal(401, message, WWW_Authenticate='Bearer realm="netdiag"')
        async with lock:
            if time.monotonic() - refreshed_at >= CACHE_SECONDS:
                try:
                    async with asyncio.timeout(TIMEOUT_SECONDS):
                        await refresh()
                except Exception as error:  # stale metrics are better than none
                    log.warning("metrics.stale", why=str(error) or type(error).__name__)
                refreshed_at = time.monotonic()
        encode, content_type = choose_encoder(request.headers.get(hdrs.ACCEPT, ""))
        return Reply(200, encode(metrics.registry), content_type)

    return handle
