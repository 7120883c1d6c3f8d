"""Serves the HTTP endpoints: Alertmanager webhooks, Prometheus metrics, health checks and `/api/v1`."""

from bot.adapters.http.api import api_routes
from bot.adapters.http.health import ReadinessCheck, health_handlers
from bot.adapters.http.hook import AcceptDelivery, alerts_handler
from bot.adapters.http.metrics import Metrics, metrics_handler
from bot.adapters.http.server import Handler, Reply, parse_address, serve_http

__all__ = [
    "AcceptDelivery",
    "Handler",
    "Metrics",
    "ReadinessCheck",
    "Reply",
    "alerts_handler",
    "api_routes",
    "health_handlers",
    "metrics_handler",
    "parse_address",
    "serve_http",
]
