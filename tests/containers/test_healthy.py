"""A healthy container host raises no false alarm."""

from tests.containers.engine import Engine
from tests.containers.site import API_HOSTNAME
from tests.machines.clients import clients
from tests.machines.controller import Netdiag


def test_a_host_with_networks_and_published_ports_is_healthy(engine: Engine, netdiag: Netdiag) -> None:
    engine.cli("network create shop")
    engine.start("storefront", "serve 80", "--network shop -p 8080:80")
    engine.start("checkout", "get storefront 80", "--network shop")
    engine.start("mailer", f"get {API_HOSTNAME} 80")
    for client in ("checkout", "mailer"):
        engine.wait_for_requests(client, "ok")
    with clients(engine.machine, 8080, rate=20) as load:
        host = netdiag.diagnose(engine.machine)
        tally = load.measure(2)
    assert tally.ok
    assert not tally.failed
    assert (host["status"], host["findings"]) == ("ok", [])
