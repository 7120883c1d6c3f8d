"""Selects audit entries by host, person and time."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import datetime
from fnmatch import fnmatchcase

from bot.core.audit.hash_chain import AuditEvent
from bot.core.timestamps import format_timestamp


@dataclass(frozen=True, slots=True)
class AuditFilter:
    """An empty field matches every entry. `hosts` are names or globs, because the log outlives the inventory."""

    hosts: tuple[str, ...] = ()
    person: str = ""
    since: datetime | None = None
    until: datetime | None = None
    change: str = ""

    def matches(self, event: AuditEvent, name_actor: Callable[[str], str]) -> bool:
        if self.since and event.at < format_timestamp(self.since):
            return False
        if self.until and event.at > format_timestamp(self.until):
            return False
        if self.hosts and not any(fnmatchcase(host, glob) for host in _list_hosts(event) for glob in self.hosts):
            return False
        if self.person and self.person.lower() not in _list_actor_names(event, name_actor):
            return False
        return (event.change or "").startswith(self.change)


def _list_hosts(event: AuditEvent) -> list[str]:
    hosts = event.data.get("host") or event.data.get("hosts") or ()
    return hosts.split(",") if isinstance(hosts, str) else [str(host) for host in hosts]


def _list_actor_names(event: AuditEvent, name_actor: Callable[[str], str]) -> set[str]:
    """The entry's own record of the name also finds people who have left the policy."""
    names = [event.actor, event.actor.rpartition(":")[2], name_actor(event.actor), event.data.get("person")]
    if isinstance(change := event.data.get("change"), Mapping):
        names.append(change.get("requester"))
    return {str(name).lower() for name in names if name}
