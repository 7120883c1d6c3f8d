"""`path` names the containers and networks at fault, and following its advice restores service."""

import re

import pytest

from tests.containers.engine import Engine
from tests.containers.site import only
from tests.machines.controller import Netdiag


@pytest.fixture(autouse=True)
def allow_connections(engine: Engine, netdiag: Netdiag) -> None:
    engine.machine.sh("echo 'allow connect anywhere' >>/etc/netdiag/limits")


def container_label(engine: Engine, name: str) -> str:
    return name if engine.user == "root" else f"{name}@{engine.user}"


def test_joining_the_advised_network_fixes_a_client(engine: Engine, netdiag: Netdiag) -> None:
    engine.cli("network create front")
    engine.cli("network create back")
    engine.start("orders", "serve 80", "--network back")
    engine.start("checkout", "get orders 80", "--network front")
    engine.wait_for_requests("checkout", "failed")
    answer = netdiag.cli("path", f"box/{container_label(engine, 'checkout')}", "orders:80").stdout
    commands = re.findall(rf"(?m)^ +({engine.program} .*?) *$", answer)
    assert commands == [f"{engine.program} network connect back checkout"], answer
    engine.sh(commands[0])
    engine.wait_for_requests("checkout", "ok")


@only("docker", "rootless")
def test_a_proxy_is_followed_to_a_container_that_listens_on_another_port(engine: Engine, netdiag: Netdiag) -> None:
    engine.cli("network create shop")
    engine.start("logs", "serve 8000", "--network shop -p 127.0.0.1:8080:80")
    engine.wait_for_listener("logs", 8000)
    report = netdiag.json("path", "box", "127.0.0.1:8080")
    assert report["cause"]["id"] == "path-published-port-closed"
    assert report["hops"][-1]["namespace"] == container_label(engine, "logs")
    assert "-p 127.0.0.1:8080:8000" in netdiag.cli("path", "box", "127.0.0.1:8080").stdout
