"""Defines the facts of the `container_network` probe."""

from typing import Literal

from pydantic import Field

from bot.core.visit.probe import Facts
from bot.probes.container_engine.facts import EngineName


class Bridge(Facts):
    """The bridge of a network that has running containers."""

    engine: EngineName
    """Name of the engine, which is also its command."""
    network: str
    """Name of the network."""
    name: str
    """Name of the bridge interface."""
    address: str
    """The IPv4 address that it should have, with the prefix length."""
    state: Literal["ok", "missing", "down", "unaddressed", "unknown"] = "ok"
    """Its state. It is "unknown" if it lacks the address but may not need it, because it also leads to a LAN."""
    containers: list[str] = Field(default_factory=list)
    """Its running containers, by display name."""
    docker_unit: str = "docker"
    """The systemd unit of the host's Docker."""


class Port(Facts):
    """A published IPv4 port."""

    published: str
    """The host's side, as in `ports:`: "8080" or "127.0.0.1:8080"."""
    target_port: int
    """The container's port."""
    protocol: str = "tcp"
    """The protocol: "tcp", "udp" or "sctp"."""
    rule: Literal["present", "missing", "unneeded", "unknown"] = "present"
    """Whether a DNAT rule leads to it. None is expected of a rootless engine, of one that is configured not to write
    rules, or on networks that are internal or not bridges."""
    listener: Literal["present", "loopback", "missing", "unknown"] = "present"
    """Whether the container is listening on it, or only at a loopback address. It is "unknown" except for TCP."""


class Publisher(Facts):
    """A running container with published ports."""

    engine: EngineName
    """Name of the engine, which is also its command."""
    name: str
    """The name that the engine's commands take."""
    label: str
    """Its display name."""
    service: str = ""
    """Its Compose service; empty when there is none."""
    netns: str
    """Id of its network namespace."""
    ports: list[Port] = Field(default_factory=list)
    """Its published ports."""
    unpublished: list[int] = Field(default_factory=list)
    """The other TCP ports that it is listening on, except at loopback addresses."""
    docker_unit: str = "docker"
    """The systemd unit of the host's Docker."""


class ContainerNetworkFacts(Facts):
    """The state of Docker and Podman, compared with the kernel's."""

    bridges: list[Bridge] = Field(default_factory=list)
    """The bridges of root's engines that containers use as their gateway."""
    publishers: list[Publisher] = Field(default_factory=list)
    """The containers with published ports; at most 100."""
