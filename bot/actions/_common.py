"""Holds what several actions need: parameters, facts, and checks of processes, services and namespaces."""

import re
from collections.abc import Iterable, Mapping
from typing import Any, Protocol, TypeVar

from pydantic import Field

from bot.core.change.action import Params, Refused
from bot.core.change.change import Argv, CompareMode, HostCheck
from bot.core.change.command import START_TIME
from bot.core.change.pid_files import MAIN_PROCESS_COMMAND
from bot.core.visit.probe import Facts, Unknown
from bot.core.visit.snapshot import Snapshot
from bot.probes.netns import Namespace, NetnsFacts

F = TypeVar("F", bound=Facts)

POD_SUFFIX = re.compile(r"(-[bcdfghjklmnpqrstvwxz2456789]{8,10})?-[bcdfghjklmnpqrstvwxz2456789]{5}$")
"""The suffix that Kubernetes adds to a Deployment's name for each pod. It has no vowels, so it never spells a word."""


class ProcessParams(Params):
    """The process."""

    pid: int = Field(gt=1)
    """The process ID, as seen from an SSH session on the host."""
    start_time: int = Field(gt=0)
    """Its start time in clock ticks since boot. Together with the pid it identifies the process even if the pid is
    reused."""


class _Process(Protocol):
    @property
    def pid(self) -> int: ...

    @property
    def start_time(self) -> int: ...


def add_start_time(typed: Mapping[str, Any], processes: Iterable[_Process]) -> Mapping[str, Any]:
    began = next((one.start_time for one in processes if str(one.pid) == str(typed["pid"])), None)
    return {"start_time": began, **typed} if began else typed


class NamespaceParams(Params):
    """The network namespace to change something in."""

    netns: str = Field(min_length=1, max_length=32)
    """The network namespace: "host" or its inode. A typed request can also name a pod or container."""


def require_facts(snapshot: Snapshot, probe: str, kind: type[F]) -> F | Refused:
    facts = snapshot.facts(probe)
    if isinstance(facts, Unknown):
        return Refused(f"the change cannot be planned without the facts of {probe}: {facts.reason}")
    if not isinstance(facts, kind):
        return Refused(f"the change cannot be planned: {probe} returned unexpected facts ({type(facts).__name__})")
    return facts


def check_same_process(pid: int, start_time: int) -> HostCheck:
    """Check that the process is still the same one. A pid can be reused, but not together with its start time."""
    return HostCheck(
        about=f"start time of process {pid}", argv=("awk", START_TIME, f"/proc/{pid}/stat"), expect=str(start_time)
    )


def find_namespace(facts: NetnsFacts, wanted: str) -> Namespace | None:
    """The network namespace with this inode, or the host's own for "host"."""
    if wanted == "host":
        return next((space for space in facts.namespaces.values() if space.host), None)
    return facts.namespaces.get(wanted)


def require_facts_of_namespace(
    snapshot: Snapshot, netns: str, probe: str, kind: type[F]
) -> tuple[Namespace, F] | Refused:
    spaces, facts = require_facts(snapshot, "netns", NetnsFacts), require_facts(snapshot, probe, kind)
    if isinstance(spaces, Refused):
        return spaces
    if isinstance(facts, Refused):
        return facts
    space = find_namespace(spaces, netns)
    return (space, facts) if space else Refused(f"there is no network namespace {netns} on this host")


def describe_place(label: str, netns: str = "") -> str:
    """Where something is, for a sentence: "on the host", or "in shop (net:[4026532414])"."""
    return "on the host" if label == "host" else f"in {label}" + (f" (net:[{netns}])" if netns else "")


def name_owner(space: Namespace, snapshot: Snapshot) -> str:
    """The short name ("shop" for pod web/shop-6d4cf56db6-x7k2p) unless it is ambiguous; "" for the host."""
    if space.host:
        return ""
    facts = snapshot.facts("netns")
    known = facts.namespaces.values() if isinstance(facts, NetnsFacts) else ()
    short = _shorten_label(space)
    same_label = [other for other in known if other.id != space.id and _shorten_label(other) == short]
    return space.label if same_label else short


def _shorten_label(space: Namespace) -> str:
    if space.pod and space.label == space.pod:
        return POD_SUFFIX.sub("", space.pod.rpartition("/")[2]) or space.label
    return name_service(space.label)


def name_service(unit: str) -> str:
    return unit.removesuffix(".service")


def enter_namespace(space: Namespace) -> tuple[Argv, tuple[HostCheck, ...]]:
    """The prefix that runs a command in this namespace, and the checks that it is still the same namespace."""
    if space.host:
        return (), (check_in_namespace("self", space.id, "the host"),)
    here = check_in_namespace(str(space.pid), space.id, space.label), check_same_process(space.pid, space.start_time)
    return ("nsenter", "-t", str(space.pid), "-n"), here


def check_in_namespace(pid: str, namespace: str, label: str) -> HostCheck:
    return HostCheck(
        about=f"network namespace of {label}", argv=("readlink", f"/proc/{pid}/ns/net"), expect=f"net:[{namespace}]"
    )


def check_main_process(service: str, seen: str, compare: CompareMode = CompareMode.EQUALS) -> HostCheck:
    return HostCheck(
        about=f"main process of {service}",
        argv=(MAIN_PROCESS_COMMAND, service),
        expect=seen,
        compare=compare,
    )


def check_unit_property(unit: str, name: str, value: str, compare: CompareMode = CompareMode.EQUALS) -> HostCheck:
    """Check a property of a systemd unit. `--value` is not used: systemd 219 does not have it."""
    return HostCheck(
        about=f"{name} of {unit}",
        argv=("systemctl", "show", "-p", name, unit),
        expect=f"{name}={value}",
        compare=compare,
    )
