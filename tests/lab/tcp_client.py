"""A client for tests that expect "fixed", which netdiag reports only after it has seen a client."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from netdiag_demo import Fleet

LOAD_FUNCTIONS = ". /etc/netdiag-demo/load.sh"


@asynccontextmanager
async def tcp_client(fleet: Fleet, client: str, server: str, port: int) -> AsyncIterator[None]:
    """Connect from one host of the fleet to another, up to twice a second."""
    await fleet.sh(client, f"{LOAD_FUNCTIONS}; load tcp-client calls {fleet.hosts[server].address} {port} 2")
    try:
        yield
    finally:
        await fleet.sh(client, f"{LOAD_FUNCTIONS}; unload tcp-client")
