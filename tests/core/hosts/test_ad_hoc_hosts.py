"""Tests which hosts a target at the terminal may name besides those of the inventory."""

import pytest

from bot.core.errors import RequestError
from bot.core.hosts.ad_hoc import add_ad_hoc_hosts
from bot.core.hosts.host import Host, Inventory, Transport
from bot.core.hosts.selector import select_hosts

FLEET = Inventory(
    hosts={name: Host(name=name, address=f"{name}.example.org", key="/k", jump="gate") for name in ("web-1", "web-2")},
    groups={"web": ("web-1", "web-2")},
)
EMPTY_INVENTORY = Inventory(hosts={})
ALIASES = frozenset({"shop"})


def resolve_target(inventory: Inventory, target: str) -> list[Host]:
    extended_inventory = add_ad_hoc_hosts(
        inventory, target, "me", ALIASES, allow_bare_names=inventory is EMPTY_INVENTORY
    )
    return list(select_hosts(extended_inventory, target))


@pytest.mark.parametrize(
    ("inventory", "target", "address", "user", "port"),
    [
        (EMPTY_INVENTORY, "web1", "web1", "me", 22),
        (EMPTY_INVENTORY, "ops@web1", "web1", "ops", 22),
        (EMPTY_INVENTORY, "ops@web1.example.org:2222", "web1.example.org", "ops", 2222),
        (EMPTY_INVENTORY, "ssh://ops@web1:2222", "web1", "ops", 2222),
        (EMPTY_INVENTORY, "[2001:db8::1]:2222", "2001:db8::1", "me", 2222),
        (FLEET, "203.0.113.9", "203.0.113.9", "me", 22),
        (FLEET, "ops@shop", "shop", "ops", 22),
        (FLEET, "shop", "shop", "me", 22),
        (FLEET, "root@web-1", "web-1.example.org", "root", 22),
    ],
)
def test_ad_hoc_host_is_parsed_in_ssh_syntax(
    inventory: Inventory, target: str, address: str, user: str, port: int
) -> None:
    (host,) = resolve_target(inventory, target)
    assert (host.name, host.address, host.user, host.port) == (target, address, user, port)
    assert host.is_explicit("user") == ("@" in target), "the configuration of ssh may name another default user"
    assert host.key == ("/k" if "web-1" in target else None)


def test_skipped_host_is_rejected_with_the_reason() -> None:
    fleet = FLEET.model_copy(update={"left_out": {"sw1": "hosts:3: sw1 is left out: netdiag reads Linux over SSH"}})
    with pytest.raises(RequestError, match="hosts:3: sw1 is left out: netdiag reads"):
        resolve_target(fleet, "sw1")


def test_localhost_is_the_machine_itself_unless_the_inventory_says_otherwise() -> None:
    assert resolve_target(FLEET, "localhost")[0].transport is Transport.LOCAL
    inventory = Inventory(hosts={"localhost": Host(name="localhost", address="127.0.0.1", port=2222)})
    assert resolve_target(inventory, "localhost")[0].port == 2222


def test_ad_hoc_and_inventory_hosts_can_be_combined() -> None:
    assert [host.name for host in resolve_target(FLEET, "web, !web-2, ops@db")] == ["web-1", "ops@db"]


@pytest.mark.parametrize("target", ["web-3", "wep", "role=web", "db-*", "ops@", "a b", "-oProxyCommand=x", "x/y z"])
def test_likely_typo_is_rejected_instead_of_used_as_an_ad_hoc_host(target: str) -> None:
    with pytest.raises(RequestError):
        resolve_target(FLEET, target)


@pytest.mark.parametrize("target", ["all", "role=web", "web-*", "-oProxyCommand=x", "ops@-x", "user@ho st"])
def test_non_destination_target_adds_no_host_to_an_empty_inventory(target: str) -> None:
    assert add_ad_hoc_hosts(EMPTY_INVENTORY, target, "me", ALIASES, allow_bare_names=True) is EMPTY_INVENTORY


def test_a_port_after_a_local_host_is_reached_over_ssh() -> None:
    inventory = Inventory(hosts={"localhost": Host(name="localhost", address="localhost", transport=Transport.LOCAL)})
    assert resolve_target(inventory, "localhost:2222")[0].transport is Transport.SSH
