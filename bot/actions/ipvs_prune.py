"""Removes a dead or unused real server from an IPVS virtual service. A server that is in use is only drained.

netdiag judges use from the packet counters, the connection entries and a test connection. The host judges it again
before it changes anything.

keepalived does not compare the table with its configuration, not even on a reload. It adds a configured server again
when it restarts, and when the server's health check recovers.
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import partial

from pydantic import Field

from bot.actions._common import (
    NamespaceParams,
    describe_namespace,
    enter_namespace,
    require_facts_of_namespace,
)
from bot.actions._ipvs_targets import DEAD_MARK, IN_USE_MARK, complete_service, list_real_servers, mark_server
from bot.actions._ipvs_text import (
    describe_impact,
    describe_persistence,
    describe_undo,
    describe_use,
    format_server,
    format_service,
)
from bot.core.change.action import Action, Refused
from bot.core.change.change import Argv, HostCheck, Plan
from bot.core.change.command import Command, write_script_call
from bot.core.change.guide import Guide
from bot.core.change.ipvs_use import IN_USE, IPVS_UNUSED_COMMAND, Use
from bot.core.hosts.expected import normalize_ipvs
from bot.core.report.report import Risk
from bot.core.visit.probe import Probe
from bot.core.visit.snapshot import Snapshot
from bot.probes.endpoints import EndpointsFacts
from bot.probes.ipvs.facts import IpvsFacts, RealServer, Table
from bot.probes.ipvs_servers import (
    ENDPOINT,
    PROTOCOL_FLAGS,
    READ_OPTIONS,
    IpvsServersFacts,
    ServerUse,
    build_servers_probe,
    format_target,
)
from bot.probes.kube_proxy import KubeProxyFacts
from bot.probes.netns import Namespace

SYNC_SECONDS = 31
"""Seconds, a little more than kube-proxy's usual sync period. Some versions, such as 1.34.3, sync only when something
changes, so the result says whether a sync happened."""
UNCHANGED_SECONDS = 60
"""A server must be unchanged this long before its removal, because somebody may just have added it."""

FORWARD_FLAGS = {"Masq": "-m", "Route": "-g", "Tunnel": "-i"}
"""Every command needs this option. Without it, `ipvsadm -e` changes NAT to direct routing without a warning."""
SYNCING_OWNERS = ("kube-proxy", "kube-router")

# Prints whether the server exists, its basic options, its thresholds, and whether another server has weight:
# "-m -w 1 0 0, others yes".
READ_SERVER = (
    r"""{ ipvsadm -Sn && ipvsadm -Ln "$1" "$2" --thresholds; } | """
    r"""awk -v kind="$1" -v service="$2" -v server="$3" '
  $1 == "-a" && $2 == kind && $3 == service && $5 == server { how = $6 " " $7 " " $8; next }
  $1 == "-a" && $2 == kind && $3 == service && $8 > 0 { others = 1 }
  $1 == "->" && $2 == server { limits = $3 " " $4 }
  END { print (how == "" ? "absent" : how " " limits) ", others " (others ? "yes" : "no") }'"""
)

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


def build_use_probe(changes: Sequence[IpvsPrune]) -> Probe[IpvsServersFacts]:
    return build_servers_probe(format_target(params.netns, params.service, params.real_server) for params in changes)


def plan(params: IpvsPrune, snapshot: Snapshot) -> Plan | Refused:
    """Plan to drain and delete. If the server is in use, only drain."""
    result = require_facts_of_namespace(snapshot, params.netns, "ipvs", IpvsFacts)
    if isinstance(result, Refused):
        return result
    namespace, facts = result
    servers = {
        server.address: server
        for server in facts.real_servers
        if (server.netns, server.service) == (namespace.id, params.service)
    }
    server = servers.pop(params.real_server, None)
    if server is None:
        return Refused(
            f"{params.service} has no real server {params.real_server} {describe_namespace(namespace.label)}"
        )
    usage = _find_usage(params, server, snapshot)
    others = [other for other in servers.values() if other.weight > 0]
    if refusal := _reason_to_refuse(server, snapshot) or _reason_to_keep(server, usage, others):
        return Refused(refusal)
    table = facts.tables[namespace.id]
    removal_plan = _build_plan(server, usage, others, namespace, table)
    if table.owner not in SYNCING_OWNERS:
        return removal_plan
    return removal_plan.model_copy(update={"does": f"{removal_plan.does} {_describe_endpoint_check(server, snapshot)}"})


def _find_usage(params: IpvsPrune, server: RealServer, snapshot: Snapshot) -> ServerUse | None:
    """The verdict on the server. Without one, the table's entries can show that it is in use, but not the opposite."""
    facts = snapshot.facts("ipvs_servers")
    target = format_target(params.netns, params.service, params.real_server)
    if isinstance(facts, IpvsServersFacts) and target in facts.servers:
        return facts.servers[target]
    if server.established:
        return ServerUse(use=Use.OPEN, count=server.established, options="")
    if count := server.entries - server.failed:
        return ServerUse(use=Use.FLOWS if server.service.endswith("/udp") else Use.SERVED, count=count, options="")
    return None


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
        (not server.others_weighted, f"{address} is the last real server of {service} with a weight above 0"),
        (server.accepted > 0, f"{address} accepted a connection from the director: it is not stale"),
        (
            server.forward not in FORWARD_FLAGS,
            f"{address} uses the forwarding method {server.forward}, which a rollback could not restore",
        ),
    )
    return next((reason for applies, reason in refusal_conditions if applies), None)


def _reason_to_keep(server: RealServer, usage: ServerUse | None, others: Sequence[RealServer]) -> str | None:
    """Why the server's use or options forbid both a drain and a removal. `others` are the servers with weight."""
    if server.forward == "Tunnel" and not (usage and usage.options):
        return f"the tunnel options of {server.address} could not be read, so a rollback could not restore them"
    if usage is None:
        return None
    if usage.options and usage.options.split()[:3] != _list_basic_options(server):
        return f"{server.address} was changed during the visit: another program is updating the table"
    if usage.use not in IN_USE:
        return None
    state = f"{server.address} {describe_use(usage)}"
    if server.weight == 0 and usage.use == Use.FLOWS:
        advice = "set net.ipv4.vs.expire_nodest_conn=1 first, so that they move to other servers"
        return f"{state} although it is drained, and a removal would cut those clients off: {advice}"
    if server.weight == 0:
        return f"{state} although it is drained (weight 0): wait until its clients have gone"
    if others and all(mark_server(other) == DEAD_MARK for other in others):
        return f"{state}, and the other real servers of {server.service} are failing"
    return None


def _list_basic_options(server: RealServer) -> list[str]:
    return [FORWARD_FLAGS[server.forward], "-w", str(server.weight)]


def _build_plan(
    server: RealServer, usage: ServerUse | None, others: Sequence[RealServer], namespace: Namespace, table: Table
) -> Plan:
    nsenter, identity_checks = enter_namespace(namespace)
    vip, _, protocol = server.service.rpartition("/")
    protocol_flag = PROTOCOL_FLAGS[protocol]

    def ipvsadm(verb: str, *options: str) -> Argv:
        return (*nsenter, "ipvsadm", verb, protocol_flag, vip, "-r", server.address, *options)

    def script(text: str, *args: str) -> Argv:
        return (*nsenter, "sh", "-c", text, "sh", protocol_flag, vip, server.address, *args)

    # If the options were not read, the precondition fails for a server that has any others.
    options = usage.options.split() if usage and usage.options else _list_basic_options(server)
    is_basic = options == _list_basic_options(server) and server.forward != "Tunnel"

    def check_options(expected: Sequence[str]) -> HostCheck:
        about = f"{server.address} in {server.service}"
        if is_basic:
            state = " ".join((*expected, "0 0")) if expected else "absent"
            return HostCheck(about=about, argv=script(READ_SERVER), expect=f"{state}, others yes")
        return HostCheck(about=about, argv=script(READ_OPTIONS), expect=f"others yes, {' '.join(expected) or 'absent'}")

    drained_options = (*options[:2], "0", *options[3:])
    drain = ipvsadm("-e", *drained_options)
    undrain = ipvsadm("-e", *options)
    require_unused = (*nsenter, IPVS_UNUSED_COMMAND, protocol_flag, vip, server.address)
    remove = ipvsadm("-d")
    is_in_use = usage is not None and usage.use in IN_USE
    # With inhibit_on_failure, keepalived adds a deleted server again with weight 0 as soon as its check fails.
    only_drain = is_in_use or (server.inhibit_on_failure and server.weight > 0)
    if only_drain:
        change_steps = [drain]
        title = f"drain {server.address} (weight {server.weight} → 0)"
        done_title = f"{server.address} weight {server.weight} → 0"
    else:
        # A client may reach an idle server between the check and the drain. A dead server is not checked again,
        # because the drain ends the traffic that shows it to be dead.
        recheck = [require_unused] if usage is None or usage.use == Use.IDLE else []
        change_steps = [require_unused, *([drain, *recheck] if server.weight else []), remove]
        title = f"remove {server.address} from {format_service(server)}"
        done_title = f"{server.address} removed from {format_service(server)}"
    descriptions = {
        require_unused: "Stops if the server is in use.",
        drain: "Sets its weight to 0, so it gets no new clients.",
        remove: "Deletes it from the IPVS table.",
    }
    managing_program, sync_periods = _choose_watch(server, table.owner, only_drain=only_drain)
    watch_descriptions = (
        f"Watches for {SYNC_SECONDS} s, and fails if {managing_program} puts it back.",
        f"Watches for another {SYNC_SECONDS} s.",
    )
    re_add_warning, persistence_advice = describe_persistence(server, table)
    has_spare = any(other.accepted or mark_server(other) == IN_USE_MARK for other in others)
    impact = describe_impact(usage, server, only_drain=only_drain, has_spare=has_spare)
    return Plan(
        steps=(*change_steps, *[script(WATCH_ABSENCE, str(SYNC_SECONDS))] * sync_periods),
        precondition=(*identity_checks, check_options(options)),
        inverse=(undrain,) if only_drain else (ipvsadm("-a", *options), undrain),
        verify=(*identity_checks, check_options(drained_options if only_drain else ())),
        risk=Risk.MEDIUM,
        summary=f"{format_server(server, namespace)} is {'drained (weight 0)' if only_drain else 'removed'}",
        title=title,
        done=done_title,
        does=f"IPVS stops sending new clients to {server.address}.",
        told=(*(descriptions[step] for step in change_steps), *watch_descriptions[:sync_periods]),
        impact="; ".join(filter(None, (impact, re_add_warning))),
        not_fixed="its current clients stay on it; prune it again once they have gone" if is_in_use else "",
        keep=persistence_advice,
        rests=UNCHANGED_SECONDS,
        takes=SYNC_SECONDS * sync_periods,
        undo=describe_undo(server, namespace, only_drain=only_drain),
    )


def _choose_watch(server: RealServer, owner: str, *, only_drain: bool) -> tuple[str, int]:
    """Return the program that may put the server back at any moment, and for how many periods to watch."""
    if server.health_check_at:
        # A server that keepalived has inhibited is meant to return, and a rollback would reset its weight to 0.
        sync_periods = 1 if server.weight > 0 else 0
        return "keepalived", sync_periods
    sync_periods = 2 if owner in SYNCING_OWNERS and not only_drain else 0
    return owner, sync_periods


# The steps of releases up to 0.3.0. The gate accepts them, so that those changes can still be applied and rolled back.
WAIT_FOR_DRAIN = r"""read -r up rest </proc/uptime; end=$((${up%.*} + $4))
while :; do
  active=$(ipvsadm -Ln "$1" "$2" | awk -v server="$3" '$1 == "->" && $2 == server { print $5 }')
  [ "${active:-0}" -gt 0 ] || exit 0
  read -r up rest </proc/uptime
  [ "${up%.*}" -lt "$end" ] || {
    echo "$active connections are still active: the drain needs more time"; exit 1; }
  sleep 1
done"""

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

_BASIC_TYPES = {"kind": "|".join(PROTOCOL_FLAGS.values()), "forward": "-m|-g", "service": ENDPOINT, "server": ENDPOINT}
_EXTENDED_TYPES = _BASIC_TYPES | {"forward": "-m|-g|-i", "tunnel": "ipip|gue|gre", "checksum": "(--tun-(no|rem)?csum)?"}
_command = partial(Command, netns=True, types=_BASIC_TYPES)
_TARGET = "<service> <server>"
_SERVER_ARGUMENTS = "<kind> <service> -r <server>"
_MORE_OPTIONS = " <--tun-type:tunnel> <--tun-port:port> <checksum> <-x:upper> <-y:lower>"


def _declare_edits(read: str, output: str, more_options: str, types: Mapping[str, str]) -> Iterator[Command]:
    """The commands that drain and restore a server, and the check whose `output` proves its previous state."""
    command = partial(Command, netns=True, types=types)
    proof = write_script_call(read, f"<kind> {_TARGET}"), output
    yield command("read", proof[0])
    yield command("change", f"ipvsadm -e {_SERVER_ARGUMENTS} <forward> -w 0{more_options}", _TARGET)
    for verb in ("-a", "-e"):
        template = f"ipvsadm {verb} {_SERVER_ARGUMENTS} <forward> -w <weight>{more_options}"
        yield command("undo", template, _TARGET, proof=proof)


COMMANDS = (
    # A gate's ledger names the basic shapes by their hash, so they must not change.
    *_declare_edits(READ_SERVER, "<forward> -w <weight> 0 0, others yes", "", _BASIC_TYPES),
    *_declare_edits(READ_OPTIONS, f"others yes, <forward> -w <weight>{_MORE_OPTIONS}", _MORE_OPTIONS, _EXTENDED_TYPES),
    _command("change", f"ipvsadm -d {_SERVER_ARGUMENTS}", _TARGET),
    _command("read", f"{IPVS_UNUSED_COMMAND} <kind> {_TARGET}", _TARGET),
    *(
        _command("read", write_script_call(text, f"<kind> {_TARGET} <seconds>"))
        for text in (WAIT_FOR_DRAIN, WAIT_FOR_ESTABLISHED, WATCH_ABSENCE)
    ),
)
ACTION = Action(
    name="ipvs.prune",
    title="Remove a stale real server from a virtual service",
    params=IpvsPrune,
    reads=("netns", "ipvs"),
    may_read=("endpoints",),
    reads_late=("kube_proxy",),
    reads_target=build_use_probe,
    plan=plan,
    evaluate_result=evaluate_watch,
    guide=Guide(
        risk="medium",
        undo="the server with its weight, forwarding method, tunnel options and thresholds",
        example={"service": "10.96.0.10:6379", "real_server": "10.244.1.7:80"},
        complete=complete_service,
        list_targets=list_real_servers,
    ),
    commands=COMMANDS,
)
