"""Plans the restart of a Docker or Podman container. A rootless one is restarted with the privileges of its user."""

import re
import shlex
from collections.abc import Mapping, Sequence

from bot.actions._container_effects import (
    add_container_effects,
    find_container_details,
    find_monitoring_unit,
    list_processes,
)
from bot.actions._ssh_protection import explain_protected_host_network, explain_protected_process, read_ssh_connection
from bot.core.change.action import Refused
from bot.core.change.change import Argv, HostCheck, Plan, Workload
from bot.core.change.command import Command, write_script_call
from bot.core.report.report import Risk
from bot.core.visit.snapshot import Snapshot
from bot.probes.container_details.facts import ContainerDetails
from bot.probes.container_engine.facts import Container, ContainerEngineFacts

WATCH_SECONDS = 5
"""Seconds that the container must stay up after the restart."""
STEP_TIMEOUT_SECONDS = 300
"""The container's own stop timeout applies, which can be minutes for a database."""
MAX_CONTAINERS_SHARING_NETWORK = 8
_MIN_ID_DIGITS = 12
_PLACEHOLDER_PATTERNS = {"name": "[A-Za-z0-9][A-Za-z0-9_.-]*", "user": "[A-Za-z_][A-Za-z0-9_.@-]*"}

# The scripts take the container's name and the pid of its first process. An engine also accepts the beginning of an ID
# as a name, so the name is compared: otherwise the gate's rule for one container would cover others.
_STATE_FUNCTIONS = (
    'name=$1 pid=$2; inspect() { engine container inspect -f "$1" "$name"; }; '
    'state() { found=$(inspect "{{.Name}} {{.State.Status}} {{.State.Pid}}"); case ${found#/} in '
    '"$name running $pid") echo unchanged ;; "$name running "*) echo restarted ;; *) echo down ;; esac; }'
)
_DOCKER_FUNCTION = 'engine() { docker -H unix:///run/docker.sock "$@"; }'
# With INVOCATION_ID, Podman would leave the container's monitor in the cgroup of the service that netdiag runs in.
_PODMAN_FUNCTION = 'unset INVOCATION_ID; engine() { podman "$@"; }'
_RESTART_WITH_ENGINE = 'restart() { engine restart "$name"; }'
# `podman restart` ends the container's monitor. If that is the main process of a unit, as with Quadlet, systemd then
# removes the container. It can also leave a container stopped, because the old pasta still holds the published ports.
_RESTART_WITH_UNIT = (
    'manager=--user; [ "$(id -u)" != 0 ] || manager=--system; restart() { monitor=$(inspect "{{.State.ConmonPid}}"); '
    r'unit=$(sed -n "s|.*/\([^/]*[.]service\)\(/runtime\)\{0,1\}\$|\1|p" "/proc/$monitor/cgroup" | tail -n 1); '
    'if [ -n "$unit" ] && [ "$(systemctl $manager show -p MainPID -- "$unit")" = "MainPID=$monitor" ]; '
    'then systemctl $manager restart -- "$unit"; else engine restart "$name" || '
    '{ sleep 2; engine start "$name"; } || { sleep 5; engine start "$name"; }; fi; }'
)
_RESTART_AND_WATCH = (
    '[ "$(state)" = unchanged ] || { echo "$name is no longer the container that was approved"; exit 1; }; '
    'restart || exit; pid=$(inspect "{{.State.Pid}}"); sleep "$3"; '
    '[ "$(state)" = unchanged ] || { echo "$name exited within $3 s; see its logs"; exit 1; }'
)


def _run_as_user(script: str) -> str:
    """A rootless Podman runs programs that its user configured, so they get no variable or open file of root's.

    The user's name precedes the script's arguments. A pipe loses the exit status, so success is a final "ok".
    """
    return (
        'user=$1; shift; cd / && uid=$(id -u "$user") && [ "$uid" != 0 ] || exit; '
        'output=$(env -i PATH="$PATH" XDG_RUNTIME_DIR="/run/user/$uid" runuser -u "$user" -- '
        f'sh -c {shlex.quote(f"({script}) && echo ok")} sh "$@" 2>&1 | tail -c 1000); '
        'printf "%s\\n" "${output%ok}"; [ "${output%ok}" != "$output" ]'
    )


_READ_PODMAN = f"{_PODMAN_FUNCTION}; {_STATE_FUNCTIONS}; state 2>/dev/null"
_RESTART_PODMAN = f"{_PODMAN_FUNCTION}; {_STATE_FUNCTIONS}; {_RESTART_WITH_UNIT}; {_RESTART_AND_WATCH}"
READ_STATE_SCRIPTS = {
    "docker": f"{_DOCKER_FUNCTION}; {_STATE_FUNCTIONS}; state",
    "podman": _READ_PODMAN,
    "rootless": _run_as_user(_READ_PODMAN),
}
"""sh: prints whether container $1 is still running as pid $2 ("unchanged"), has "restarted", or is "down"."""
RESTART_SCRIPTS = {
    "docker": f"{_DOCKER_FUNCTION}; {_STATE_FUNCTIONS}; {_RESTART_WITH_ENGINE}; {_RESTART_AND_WATCH}",
    "podman": _RESTART_PODMAN,
    "rootless": _run_as_user(_RESTART_PODMAN),
}
"""sh: restarts that container, and fails unless it stays up for $3 seconds."""


def find_container(name_or_id: str, facts: ContainerEngineFacts) -> Container | Refused:
    """The container with this name or ID. Only root's are found by ID, because a user can forge their own."""
    may_be_id = len(name_or_id) >= _MIN_ID_DIGITS
    matches = [container for container in facts.containers if container.label == name_or_id]
    if not matches and may_be_id:
        matches = [
            container for container in facts.containers if not container.user and container.id.startswith(name_or_id)
        ]
    if len(matches) == 1:
        return matches[0]
    similar_labels = [
        container.label
        for container in facts.containers
        if name_or_id in (container.name, container.service) or container.id.startswith(name_or_id)
    ]
    if similar_labels:
        hint = f"did you mean {' or '.join(similar_labels[:3])}?"
    else:
        hint = "; ".join(facts.unseen[:3])
    reason = f"this host has no Docker or Podman container {name_or_id}"
    return Refused(f"{reason}: {hint}" if hint else reason)


def plan_restart(name_or_id: str, facts: ContainerEngineFacts, snapshot: Snapshot) -> Plan | Refused:
    container = find_container(name_or_id, facts)
    if isinstance(container, Refused):
        return container
    # These would be left behind in the old network namespace, without an interface.
    dependents = [other for other in facts.containers if other.state == "running" and _shares_network(other, container)]
    if len(dependents) > MAX_CONTAINERS_SHARING_NETWORK:
        return Refused(f"{len(dependents)} containers share the network of {container.label}", final=True)
    details_by_id = {}
    for affected_container in (container, *dependents):
        if reason := _reason_to_refuse(affected_container, facts, snapshot):
            return Refused(reason, final=True)
        details = find_container_details(affected_container, snapshot)
        if isinstance(details, Refused):
            return details
        details_by_id[affected_container.id] = details
    dependents = [
        other for other in dependents if not _restarts_with(details_by_id[other.id], details_by_id[container.id])
    ]
    restart_plan: Plan | Refused = _build_plan(container, dependents, details_by_id)
    for target in (container, *dependents):
        if isinstance(restart_plan, Plan):
            restart_plan = add_container_effects(restart_plan, target, details_by_id[target.id], snapshot)
    return restart_plan


def _restarts_with(container: ContainerDetails | None, owner: ContainerDetails | None) -> bool:
    """Whether systemd already restarts the container, because its unit depends on that of the owner."""
    unit = find_monitoring_unit(container)
    owner_unit = find_monitoring_unit(owner)
    return bool(unit and owner_unit and unit.unit in owner_unit.dependents)


def _shares_network(container: Container, owner: Container) -> bool:
    return (container.engine, container.user, container.shares_network_of) == (owner.engine, owner.user, owner.id)


def _reason_to_refuse(container: Container, facts: ContainerEngineFacts, snapshot: Snapshot) -> str | None:
    engine_states = [
        engine.state for engine in facts.engines if (engine.engine, engine.user) == (container.engine, container.user)
    ]
    if engine_states != ["ok"]:
        return f"the engine of {container.label} could not be read: {'; '.join(facts.unseen[:3])}"
    if container.state != "running":
        return f"{container.label} is not running: its state is {container.state}"
    if orchestrator := container.find_orchestrator():
        return f"{container.label} is managed by {orchestrator}, so it must be restarted there"
    if container.user and not re.fullmatch(_PLACEHOLDER_PATTERNS["user"], container.user):
        return f"the owner of {container.label} has no user name"
    ssh_connection = read_ssh_connection(snapshot)
    reasons = [
        explain_protected_process(process.pid, process.process, ssh_connection)
        for process in list_processes(snapshot)
        if process.container == container.label
    ]
    if container.network_mode == "host" and not container.user:
        reasons.append(explain_protected_host_network(container.label, ssh_connection))
    return next(filter(None, reasons), None)


def _build_plan(
    container: Container, dependents: Sequence[Container], details_by_id: Mapping[str, ContainerDetails | None]
) -> Plan:
    affected_containers = [container, *dependents]
    names = ", ".join(target.label for target in affected_containers)
    keeps_network = container.network_mode in ("host", "container")
    network_warning = "" if keeps_network else ", sysctls set at runtime are reset, and the IP address may change"
    return Plan(
        steps=tuple(
            (*_build_script_call(RESTART_SCRIPTS, target), str(WATCH_SECONDS)) for target in affected_containers
        ),
        told=tuple(_describe_step(target, container, details_by_id[target.id]) for target in affected_containers),
        readable=tuple(_write_readable(target, details_by_id[target.id]) for target in affected_containers),
        takes=WATCH_SECONDS * len(affected_containers),
        step_limit=STEP_TIMEOUT_SECONDS,
        precondition=tuple(_check_state(target, "unchanged") for target in affected_containers),
        verify=tuple(_check_state(target, "restarted") for target in affected_containers),
        workloads=tuple(Workload(kind="container", name=target.label) for target in affected_containers),
        replan=True,
        side_effects=tuple(f"{other.label} shares the network of {container.label}" for other in dependents),
        risk=Risk.HIGH,
        summary=f"restart {container.engine.capitalize()} container{'s' if dependents else ''} {names}",
        title=f"restart {names}",
        done=f"{names} restarted",
        does=_describe_network(container),
        impact=f"{'their' if dependents else 'its'} connections are closed{network_warning}",
    )


def _build_script_call(scripts: dict[str, str], container: Container) -> Argv:
    arguments = container.name, str(container.pid)
    if container.user:
        return ("sh", "-c", scripts["rootless"], "sh", container.user, *arguments)
    return ("sh", "-c", scripts[container.engine], "sh", *arguments)


def _check_state(container: Container, state: str) -> HostCheck:
    return HostCheck(
        about=f"container {container.label}",
        argv=_build_script_call(READ_STATE_SCRIPTS, container),
        expect=state,
        if_mismatch=f"container {container.label} has been restarted or stopped" if state == "unchanged" else "",
    )


def _build_command(container: Container, details: ContainerDetails | None) -> Argv:
    """The command that the restart script chooses."""
    if unit := find_monitoring_unit(details):
        return ("systemctl", *(["--user"] if container.user else []), "restart", unit.unit)
    return (container.engine, "restart", container.name)


def _describe_step(container: Container, network_owner: Container, details: ContainerDetails | None) -> str:
    user_note = f" as {container.user}" if container.user else ""
    if container.engine == "podman" and details is None:
        unit_note = ", or restarts its systemd unit if it has one"
    else:
        unit_note = ""
    if container is network_owner:
        reason = ""
    else:
        reason = f" It uses the network namespace of {network_owner.label}."
    return f"Runs `{shlex.join(_build_command(container, details))}`{user_note}{unit_note}.{reason}"


def _write_readable(container: Container, details: ContainerDetails | None) -> tuple[str, ...]:
    sudo = ("sudo", "-u", container.user) if container.user else ()
    command = shlex.join((*sudo, *_build_command(container, details)))
    if container.engine == "podman" and details is None:
        return (command, "# Or its systemd unit, if it has one.")
    return (command,)


def _describe_network(container: Container) -> str:
    if container.network_mode == "host":
        return "The container starts again in the host's network namespace, which keeps its sysctls."
    if container.network_mode == "container":
        return "The container starts again in the network namespace that it shares with another one."
    return "The container starts again in a new network namespace."


def _declare_commands(variant: str, arguments: str, target: str) -> tuple[Command, Command]:
    """The check needs a rule too, because it runs the engine."""
    return (
        Command("read", write_script_call(READ_STATE_SCRIPTS[variant], arguments), target, types=_PLACEHOLDER_PATTERNS),
        Command(
            "change",
            write_script_call(RESTART_SCRIPTS[variant], f"{arguments} <seconds>"),
            target,
            types=_PLACEHOLDER_PATTERNS,
        ),
    )


COMMANDS = (
    *_declare_commands("docker", "<name> <pid>", "<name>"),
    *_declare_commands("podman", "<name> <pid>", "<name>"),
    *_declare_commands("rootless", "<user> <name> <pid>", "<name>@<user>"),
)
