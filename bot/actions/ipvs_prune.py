"""Removes a stale real server from an IPVS virtual service without breaking open connections.

It sets the weight to 0, so that the server gets no new connections, waits until its connections have ended, and then
deletes it. A server with established connections is only drained, because waiting for them could take hours.

keepalived does not compare the table with its configuration, not even on a reload. It adds a configured server again
when it restarts, and when the server's health check recovers.
"""

from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any

from pydantic import Field

from bot.actions._common import (
    NamespaceParams,
    describe_namespace,
    enter_namespace,
    require_facts_of_namespace,
)
from bot.core.change.action import Action, Refused
from bot.core.change.change import Argv, HostCheck, Plan, Undo
from bot.core.change.command import Command, write_script_call
from bot.core.change.guide import Guide, Target
from bot.core.hosts.expected import normalize_ipvs
from bot.core.report.report import Risk
from bot.core.visit.snapshot import Snapshot
from bot.probes.endpoints import EndpointsFacts
from bot.probes.ipvs.facts import IpvsFacts, RealServer, Table
from bot.probes.kube_proxy import KubeProxyFacts
from bot.probes.netns import Namespace, NetnsFacts

# Seconds to wait for connections to end. The shorter wait applies if two sync periods are watched afterwards.
DRAIN_SECONDS = 45
SHORT_DRAIN_SECONDS = 5

SYNC_SECONDS = 31
"""Seconds, a little more than kube-proxy's usual sync period. Some versions, such as 1.34.3, sync only when something
changes, so the result says whether a sync happened."""
UNCHANGED_SECONDS = 60
"""A server must be unchanged this long before its removal, because somebody may just have added it."""

DEAD = "dead"
IN_USE = "in use"

FORWARD_FLAGS = {"Masq": "-m", "Route": "-g"}
"""Every command needs this option. Without it, `ipvsadm -e` changes NAT to direct routing without a warning."""
PROTOCOL_FLAGS = {"tcp": "-t", "udp": "-u", "sctp": "--sctp-service"}
SYNCING_OWNERS = ("kube-proxy", "kube-router")

RE_ADD_WARNINGS = {
    "kube-proxy": "kube-proxy adds it again at its next sync if it is an endpoint",
    "kube-router": "kube-router should have removed it, and may add it again",
    "keepalived": "if its configuration defines the server, keepalived adds it again on restart",
    "ldirectord": "ldirectord adds it again",
}
"""What may re-add the server, by the table's owner."""
PERSISTENCE_ADVICE = {
    "kube-proxy": "Restart kube-proxy on this node if it is not syncing.",
    "kube-router": "Check the kube-router log for why it did not remove the server.",
    "keepalived": "Remove the server from keepalived's configuration, and reload keepalived.",
    "ldirectord": "Remove the server from ldirectord's configuration.",
}
"""How to make the removal permanent, by the table's owner."""

# Prints whether the server exists, its options, its thresholds (which `ipvsadm -e` resets), and whether another server
# has weight: "-m -w 1 0 0, others yes".
READ_SERVER = (
    r"""{ ipvsadm -Sn && ipvsadm -Ln "$1" "$2" --thresholds; } | """
    r"""awk -v kind="$1" -v service="$2" -v server="$3" '
  $1 == "-a" && $2 == kind && $3 == service && $5 == server { how = $6 " " $7 " " $8; next }
  $1 == "-a" && $2 == kind && $3 == service && $8 > 0 { others = 1 }
  $1 == "->" && $2 == server { limits = $3 " " $4 }
  END { print (how == "" ? "absent" : how " " limits) ", others " (others ? "yes" : "no") }'"""
)

# Uses the clock and does not count rounds: on a busy host, one round takes longer than a second.
WAIT_FOR_DRAIN = r"""read -r up rest </proc/uptime; end=$((${up%.*} + $4))
while :; do
  active=$(ipvsadm -Ln "$1" "$2" | awk -v server="$3" '$1 == "->" && $2 == server { print $5 }')
  [ "${active:-0}" -gt 0 ] || exit 0
  read -r up rest </proc/uptime
  [ "${up%.*}" -lt "$end" ] || {
    echo "$active connections are still active: the drain needs more time"; exit 1; }
  sleep 1
done"""

# ActiveConn includes unanswered SYNs, which IPVS keeps for a minute, so it outlasts the drain of a server that is gone.
# This reads the connection table instead, which is slower. Without the expected header, awk and the step fail.
WAIT_FOR_ESTABLISHED = r"""read -r up rest </proc/uptime; end=$((${up%.*} + $4))
while :; do
  active=$(ipvsadm -Lnc | awk -v service="$2" -v server="$3" '
    $3 == "state" && $5 == "virtual" && $6 == "destination" { header = 1 }
    $3 == "ESTABLISHED" && $5 == service && $6 == server { count++ }
    END { print count + 0; exit !header }') || { echo "the IPVS connection table could not be read"; exit 1; }
  [ "$active" -gt 0 ] || exit 0
  read -r up rest </proc/uptime
  [ "${up%.*}" -lt "$end" ] || {
    echo "$active connections are still active: the drain needs more time"; exit 1; }
  sleep 1
done"""

WATCH_ABSENCE = r"""read -r up rest </proc/uptime; end=$((${up%.*} + $4))
while :; do
  if ipvsadm -Ln "$1" "$2" | awk -v server="$3" '$1 == "->" && $2 == server && $4 > 0 { up = 1 } END { exit !up }'; then
    echo "the program that manages the table put $3 back into service"; exit 1
  fi
  read -r up rest </proc/uptime
  [ "${up%.*}" -lt "$end" ] || exit 0
  sleep 1
done"""


class IpvsPrune(NamespaceParams):
    """The real server, its virtual service and its namespace."""

    service: str = Field(max_length=80)
    """Address, port and protocol of the virtual service: "10.108.152.210:6379/tcp"."""
    real_server: str = Field(max_length=80)
    """Address and port of the real server: "172.26.6.185:80"."""


def complete_service(raw_params: Mapping[str, Any], snapshot: Snapshot) -> Mapping[str, Any]:
    """Add the protocol of the virtual service, if only one fits: people type "10.108.152.210:6379"."""
    facts = snapshot.facts("ipvs")
    services = {server.service for server in facts.real_servers} if isinstance(facts, IpvsFacts) else set()
    matches = [service for service in services if service.rpartition("/")[0] == raw_params["service"]]
    return {**raw_params, "service": matches[0]} if len(matches) == 1 else raw_params


def list_real_servers(snapshot: Snapshot) -> Sequence[Target]:
    facts = snapshot.facts("ipvs")
    netns_facts = snapshot.facts("netns")
    if not isinstance(facts, IpvsFacts) or not isinstance(netns_facts, NetnsFacts):
        return ()
    host_netns_ids = {namespace.id for namespace in netns_facts.namespaces.values() if namespace.host}
    targets = []
    for server in sorted(facts.real_servers, key=lambda server: server.service):
        params = {"service": server.service, "real_server": server.address}
        if server.netns not in host_netns_ids:
            params["netns"] = server.netns
        targets.append(Target(params, f"weight {server.weight}, {server.established} open", _mark(server)))
    return sorted(targets, key=lambda target: (DEAD, "", IN_USE).index(target.mark))


def _mark(server: RealServer) -> str:
    """Judge a server from the table alone. UDP flows prove nothing, because a dead server has them too."""
    completed = 0 if server.service.endswith("/udp") else server.entries - server.failed
    if server.established or completed:
        return IN_USE
    is_failing = server.refused or server.unanswered or server.syn_recv
    return DEAD if is_failing and not server.accepted else ""


def plan(params: IpvsPrune, snapshot: Snapshot) -> Plan | Refused:
    """Plan to drain, wait and delete. With open connections, only drain. With weight 0, wait and delete."""
    result = require_facts_of_namespace(snapshot, params.netns, "ipvs", IpvsFacts)
    if isinstance(result, Refused):
        return result
    namespace, facts = result
    server_key = (namespace.id, params.service, params.real_server)
    server = next(
        (server for server in facts.real_servers if (server.netns, server.service, server.address) == server_key), None
    )
    if server is None:
        return Refused(
            f"{params.service} has no real server {params.real_server} {describe_namespace(namespace.label)}"
        )
    refusal = _reason_to_refuse(server, snapshot)
    if refusal:
        return Refused(refusal)
    table = facts.tables[namespace.id]
    removal_plan = _build_plan(server, namespace, table)
    if table.owner not in SYNCING_OWNERS:
        return removal_plan
    return removal_plan.model_copy(update={"does": f"{removal_plan.does} {_describe_endpoint_check(server, snapshot)}"})


def _describe_endpoint_check(server: RealServer, snapshot: Snapshot) -> str:
    kubernetes = snapshot.facts("endpoints")
    if not isinstance(kubernetes, EndpointsFacts) or not kubernetes.asked:
        reason = f" ({kubernetes.why})" if isinstance(kubernetes, EndpointsFacts) and kubernetes.why else ""
        return f"Kubernetes was not consulted{reason}, so it may be a current endpoint."
    name = kubernetes.names.get(server.service)
    if name:
        return f"It is not in the EndpointSlices of Service {name}."
    return "Kubernetes has no such Service."


def evaluate_watch(params: IpvsPrune, snapshot: Snapshot) -> str:
    """Say whether kube-proxy has synced since the removal. Otherwise the watch has proved nothing."""
    result = require_facts_of_namespace(snapshot, params.netns, "ipvs", IpvsFacts)
    proxy = snapshot.facts("kube_proxy")
    if isinstance(result, Refused):
        return f"It is unknown whether the removal holds: {result.reason}"
    namespace, facts = result
    if namespace.id not in facts.tables or facts.tables[namespace.id].owner != "kube-proxy":
        return ""
    server_keys = {(server.netns, server.service, server.address) for server in facts.real_servers}
    if (namespace.id, params.service, params.real_server) in server_keys:
        return f"kube-proxy has added {params.real_server} again"
    if isinstance(proxy, KubeProxyFacts) and proxy.synced_ago is not None and proxy.synced_ago < 2 * SYNC_SECONDS:
        return "kube-proxy has synced since the removal, and did not add the server again"
    reason = f" ({proxy.stalled})" if isinstance(proxy, KubeProxyFacts) and proxy.stalled else ""
    return (
        f"No sync of kube-proxy was seen{reason}, so the watch proves nothing: the next sync may add the server again"
    )


def _reason_to_refuse(server: RealServer, snapshot: Snapshot) -> str | None:
    try:
        expected_servers = normalize_ipvs(snapshot.expect.get("ipvs", {})).get(server.service, ())
    except ValueError as error:
        return f"the value of expect in the inventory is not valid: {error}"
    address = server.address
    service = server.service
    kubernetes = snapshot.facts("endpoints")
    endpoints = kubernetes.services.get(service, []) if isinstance(kubernetes, EndpointsFacts) else []
    refusal_conditions = (
        (
            service.startswith("mark "),
            "a service with a firewall mark may cover many addresses: its servers are never removed",
        ),
        (
            address in expected_servers,
            f"the inventory lists {address} for {service}: repair the server, or correct the inventory",
        ),
        (address in endpoints, f"Kubernetes lists {address} as an endpoint of {service}: it is not stale"),
        (server.left_alone, f"kube-proxy is configured to ignore {service} (excludeCIDRs)"),
        (server.appeared, f"{address} was added during the visit: another program is updating the table"),
        (
            server.weight == 0 and server.established > 0,
            (
                f"{address} gets no new connections (weight 0), "
                f"but has {server.established} open ones: wait until they end"
            ),
        ),
        (not server.others_weighted, f"{address} is the last real server of {service} with a weight above 0"),
        (server.accepted > 0, f"{address} accepted a connection from the director: it is not stale"),
        (
            server.forward not in FORWARD_FLAGS,
            f"{address} uses the forwarding method {server.forward}, which a rollback could not restore",
        ),
    )
    return next((reason for applies, reason in refusal_conditions if applies), None)


def _build_plan(server: RealServer, namespace: Namespace, table: Table) -> Plan:
    nsenter, identity_checks = enter_namespace(namespace)
    vip, _, protocol = server.service.rpartition("/")
    protocol_flag = PROTOCOL_FLAGS[protocol]
    forward_flag = FORWARD_FLAGS[server.forward]

    def ipvsadm(verb: str, *weight: str) -> Argv:
        return (*nsenter, "ipvsadm", verb, protocol_flag, vip, "-r", server.address, *weight)

    def script(text: str, *args: str) -> Argv:
        return (*nsenter, "sh", "-c", text, "sh", protocol_flag, vip, server.address, *args)

    weight = str(server.weight)
    check = HostCheck(
        about=f"{server.address} in {server.service}",
        argv=script(READ_SERVER),
        expect=f"{forward_flag} -w {weight} 0 0, others yes",
    )
    drain = ipvsadm("-e", forward_flag, "-w", "0")
    undrain = ipvsadm("-e", forward_flag, "-w", weight)
    remove = ipvsadm("-d")
    add = ipvsadm("-a", forward_flag, "-w", weight)
    # With inhibit_on_failure, keepalived adds a deleted server again with weight 0 as soon as its check fails.
    only_drain = server.established > 0 or (server.inhibit_on_failure and server.weight > 0)
    managing_program, sync_periods = _choose_watch(server, table.owner, only_drain=only_drain)
    watch_steps = (script(WATCH_ABSENCE, str(SYNC_SECONDS)),) * sync_periods
    drain_seconds = SHORT_DRAIN_SECONDS if sync_periods > 1 else DRAIN_SECONDS
    wait_step = script(WAIT_FOR_ESTABLISHED if server.syn_recv else WAIT_FOR_DRAIN, str(drain_seconds))
    expected_output = f"{forward_flag} -w 0 0 0, others yes" if only_drain else "absent, others yes"
    if only_drain:
        change_steps = [drain]
    elif server.weight == 0:
        change_steps = [wait_step, remove]
    else:
        change_steps = [drain, wait_step, remove]
    descriptions = {
        drain: f"Sets the weight of {server.address} to 0, so it gets no new connections.",
        wait_step: f"Waits up to {drain_seconds} seconds for its connections to end, and rolls back if they do not.",
        remove: "Deletes it from the IPVS table.",
    }
    watch_descriptions = (
        f"Watches for {SYNC_SECONDS} seconds, and fails if {managing_program} puts it back into service.",
        f"Watches for another {SYNC_SECONDS} seconds.",
    )
    re_add_warning, persistence_advice = _describe_persistence(server, table)
    drain_notes = ["the server stays in the table with weight 0"] if only_drain else []
    connections_note = f" Its {server.established:,} open connections continue." if server.established else ""
    if only_drain:
        title = f"drain {server.address} (weight {weight} → 0)"
        done_title = f"{server.address} weight {weight} → 0"
    else:
        title = f"remove {server.address} from {_format_service(server)}"
        done_title = f"{server.address} removed from {_format_service(server)}"
    wait_seconds = drain_seconds if wait_step in change_steps else 0
    return Plan(
        steps=(*change_steps, *watch_steps),
        precondition=(*identity_checks, check),
        inverse=(undrain,) if only_drain else (add, undrain),
        verify=(*identity_checks, check.model_copy(update={"expect": expected_output})),
        risk=Risk.MEDIUM,
        summary=_describe_change(server, namespace, only_drain=only_drain),
        title=title,
        done=done_title,
        does=f"IPVS stops sending new connections to {server.address}.{connections_note}",
        told=(*(descriptions[step] for step in change_steps), *watch_descriptions[:sync_periods]),
        impact=(
            "connections to the other servers are not affected; runs only if the server is unchanged for"
            f" {UNCHANGED_SECONDS} seconds"
        ),
        not_fixed="; ".join(drain_notes),
        keep=f"{re_add_warning}. {persistence_advice}".strip(),
        rests=UNCHANGED_SECONDS,
        takes=wait_seconds + SYNC_SECONDS * sync_periods,
        undo=_describe_undo(server, namespace, only_drain=only_drain),
    )


def _choose_watch(server: RealServer, owner: str, *, only_drain: bool) -> tuple[str, int]:
    """Return the program that may put the server back at any moment, and for how many periods to watch."""
    if server.health_check_at:
        # A server that keepalived has inhibited is meant to return, and a rollback would reset its weight to 0.
        sync_periods = 1 if server.weight > 0 else 0
        return "keepalived", sync_periods
    sync_periods = 2 if owner in SYNCING_OWNERS and not only_drain else 0
    return owner, sync_periods


def _describe_persistence(server: RealServer, table: Table) -> tuple[str, str]:
    """Return what would re-add the server, and how to prevent that."""
    if server.configured_at:
        health_check_note = (
            f", and whenever its health check ({server.health_check_at}) recovers" if server.health_check_at else ""
        )
        return (
            f"keepalived manages this server ({server.configured_at}) and puts it back on restart{health_check_note}",
            f"Delete the real_server block at {server.configured_at}, and reload keepalived.",
        )
    if table.owner == "keepalived" and table.keepalived_config_complete:
        return f"whatever added the server may add it again; it is not in {table.keepalived_config} or its includes", ""
    return (
        RE_ADD_WARNINGS.get(table.owner, "a saved table that is loaded at boot brings the server back"),
        PERSISTENCE_ADVICE.get(table.owner, "Save the table again, if it is loaded from a file at boot."),
    )


def _describe_change(server: RealServer, namespace: Namespace, *, only_drain: bool) -> str:
    if only_drain:
        effect = "gets no new connections (weight 0)"
    elif server.weight == 0:
        effect = "is removed once it has no active connections"
    else:
        effect = "gets no new connections, and is removed once it has no active one"
    return f"{server.address} of {server.service}{_format_namespace_suffix(namespace)} {effect}"


def _describe_undo(server: RealServer, namespace: Namespace, *, only_drain: bool) -> Undo:
    outcome = "gets new connections again" if only_drain else "is put back and gets new connections again"
    effect = "New clients are sent there as before."
    impact = "they cannot connect if it is still down"
    if server.weight == 0:
        outcome = "is put back, and gets no new connections"
        effect = "It gets no clients until its weight is raised."
        impact = "no traffic is interrupted"
    if only_drain:
        title = f"undrain {server.address} (weight 0 → {server.weight})"
        done_title = f"{server.address} weight 0 → {server.weight}"
    else:
        title = f"add {server.address} to {_format_service(server)} again"
        done_title = f"{server.address} back in {_format_service(server)}"
    return Undo(
        summary=(
            f"{server.address} of {server.service}{_format_namespace_suffix(namespace)} "
            f"{outcome} (weight {server.weight})"
        ),
        title=title,
        done=done_title,
        does=effect,
        impact=impact,
        not_fixed="the reason why the server was stale",
    )


def _format_namespace_suffix(namespace: Namespace) -> str:
    if namespace.host:
        return ""
    return f" {describe_namespace(namespace.label, namespace.id)}"


def _format_service(server: RealServer) -> str:
    return server.service.removesuffix("/tcp")


_PLACEHOLDER_PATTERNS = {"kind": "|".join(PROTOCOL_FLAGS.values()), "forward": "|".join(FORWARD_FLAGS.values())}
_PLACEHOLDER_PATTERNS |= dict.fromkeys(("service", "server"), r"([0-9.]+|\[[0-9a-f:.]+\]):[0-9]+")
_command = partial(Command, netns=True, types=_PLACEHOLDER_PATTERNS)
_TARGET = "<service> <server>"
_SERVER_ARGUMENTS = "<kind> <service> -r <server>"
_PROOF = write_script_call(READ_SERVER, f"<kind> {_TARGET}"), "<forward> -w <weight> 0 0, others yes"
COMMANDS = (
    _command("read", _PROOF[0]),
    *(
        _command("read", write_script_call(text, f"<kind> {_TARGET} <seconds>"))
        for text in (WAIT_FOR_DRAIN, WAIT_FOR_ESTABLISHED, WATCH_ABSENCE)
    ),
    _command("change", f"ipvsadm -e {_SERVER_ARGUMENTS} <forward> -w 0", _TARGET),
    _command("change", f"ipvsadm -d {_SERVER_ARGUMENTS}", _TARGET),
    *(
        _command("undo", f"ipvsadm {verb} {_SERVER_ARGUMENTS} <forward> -w <weight>", _TARGET, proof=_PROOF)
        for verb in ("-a", "-e")
    ),
)
ACTION = Action(
    name="ipvs.prune",
    title="Remove a stale real server from a virtual service",
    params=IpvsPrune,
    reads=("netns", "ipvs"),
    may_read=("endpoints",),
    reads_late=("kube_proxy",),
    plan=plan,
    evaluate_result=evaluate_watch,
    guide=Guide(
        risk="medium",
        undo="the server with its weight",
        example={"service": "10.96.0.10:6379", "real_server": "10.244.1.7:80"},
        complete=complete_service,
        list_targets=list_real_servers,
    ),
    commands=COMMANDS,
)
