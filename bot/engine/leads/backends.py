"""Leads from a client's log to the server that is closing its connections."""

import re
from collections.abc import Iterator, Mapping, Sequence

from bot.core.hosts.address import index_addresses
from bot.core.hosts.destination import find_destinations
from bot.core.hosts.host import Host
from bot.core.report.leads import Lead, LeadKind, Relevance, build_lead
from bot.core.report.show_request import ShowRequest
from bot.core.visit.snapshot import Snapshot
from bot.engine.leads.services import find_log_leads, list_logged_errors, rate_error
from bot.probes._shared.logs.errors import LoggedError

_CLOSED_BY_SERVER = re.compile(r"prematurely closed|Connection reset|ECONNRESET|Broken pipe")


def list_log_leads(snapshot: Snapshot, hosts: Mapping[str, Host]) -> list[Lead]:
    errors = list_logged_errors(snapshot) or ()
    return [*find_log_leads(snapshot), *find_backend_leads(snapshot.host, errors, hosts)]


def find_backend_leads(host: str, errors: Sequence[LoggedError], hosts: Mapping[str, Host]) -> Iterator[Lead]:
    """The reason is usually in the server's configuration, such as a timeout that is shorter than the client's."""
    host_by_address = index_addresses(hosts.values()) if errors else {}
    servers = {
        (host_by_address.get(str(destination.network.network_address)), destination.port)
        for error in errors
        if _CLOSED_BY_SERVER.search(error.message) and rate_error(error) is Relevance.HIGH
        for destination in find_destinations(error.message)
        if destination.network
    }
    for server, port in sorted((server, port) for server, port in servers if server and port):
        text = f"According to a log, the server on port {port} of {server} keeps closing or resetting connections"
        lead = build_lead(LeadKind.SERVICE, text, ShowRequest(server, "config", str(port)), Relevance.HIGH)
        yield lead.model_copy(update={"host": host})
