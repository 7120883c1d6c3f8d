"""Reads the IPVS tables of a director, and opens a limited number of test connections to suspicious real servers.

`ipvsadm` runs only where IPVS tables exist, because it would otherwise load the kernel module.
"""

from collections import Counter
from collections.abc import Mapping, Sequence

from bot.core.text import sanitize_text
from bot.core.visit.probe import (
    Cost,
    Facts,
    JoinedFacts,
    NoEvidence,
    ParseError,
    PartialFacts,
    Probe,
    Reading,
    Sampling,
    Scope,
    Tally,
)
from bot.core.visit.units import PerSecond, Seconds
from bot.core.visit.unprivileged import split_not_read
from bot.probes._text import InNamespace, explain_inaccessible, require_evidence, split_inaccessible
from bot.probes.ipvs import tables as _ipvs
from bot.probes.ipvs.index import ReadingsIndex
from bot.probes.ipvs.keepalived import ConfiguredServer, LvsConfig
from bot.probes.ipvs.reading import IpvsReading, ServerKey, parse_reading
from bot.probes.ipvs.script import GATHER, MAX_TESTED_SERVERS, SCRIPT
from bot.probes.kube_proxy import KubeProxyFacts
from bot.probes.netns import label_namespaces


class RealServer(InNamespace):
    """One real server of one virtual service."""

    service: str
    """Its virtual service, as the inventory names it: "10.9.0.1:80/tcp", or "mark 8" for a firewall mark."""
    address: str
    """Address and port, for example "10.0.2.2:80"."""
    forward: str
    """Forwarding method: "Masq" (NAT), "Route" (direct routing), "Tunnel" or "Local"."""
    weight: int
    """Its share of new connections; 0 means drained."""
    active: int
    """Active connections, as the kernel counts them (ActiveConn)."""
    inactive: int
    """Connections that are closing, and on old kernels also those that are opening (InActConn)."""
    established: int
    """Entries in ESTABLISHED, the higher of the two samples. At least `active` if the table was only sampled."""
    syn_recv: int
    """Entries in SYN_RECV (SYN forwarded, handshake not completed), the lower of the two samples."""
    failed: int
    """Entries in SYN_RECV or CLOSE in the last sample: connections that were never established, or were reset."""
    entries: int
    """Connection entries in any state in the last sample."""
    other_ports: list[int]
    """Other ports of the same address in the same service, with a weight above 0."""
    port_disagrees: bool
    """Whether at least half of the service's active real servers use another port."""
    others_weighted: int
    """Number of other real servers of the service with a weight above 0."""
    appeared: bool
    """Whether it was added during the visit, which means that the table is being updated."""
    left_alone: bool
    """Whether the table's owner is configured not to manage this service (kube-proxy's excludeCIDRs)."""
    suspect: bool
    """Whether its port or address does not match the other real servers, or most of its connections are failing."""
    attempts: int
    """Number of test connections from the director, at most one per sample."""
    refused: int | None
    """Number of test connections that were refused; null if the test gave no result (see `not_tried`). Only active,
    suspicious TCP servers behind NAT are tested: with direct routing, a server may listen only on the VIP."""
    accepted: int
    """Number of test connections that were accepted."""
    unanswered: int
    """Number of test connections that timed out after 2 s, or found the address unreachable."""
    sibling_accepts: bool
    """Whether another real server of the service accepted a test connection during the same visit."""
    not_tried: str
    """Why a required test connection gave no result; otherwise empty."""
    configured_at: str = ""
    """`file:line` of its `real_server` in keepalived's configuration; empty when none was found."""
    health_check_at: str = ""
    """`file:line` of keepalived's first health check for it; empty when it has none."""
    inhibit_on_failure: bool = False
    """Whether keepalived sets its weight to 0 when a health check fails, instead of removing it."""
    service_option: str = ""
    """The ipvsadm option that selects its service: "-t", "-u", "--sctp-service" or "-f"."""
    service_address: str = ""
    """The value of that option: "10.9.0.1:80", or the firewall mark."""
    forward_option: str = ""
    """The ipvsadm option that keeps its forwarding method: "-m", "-g" or "-i", plus "6" for an IPv6 firewall mark."""
    service_name: str = ""
    """Its Kubernetes Service as "namespace/name", if it is a suspect and the API was consulted."""


class Service(InNamespace):
    """One virtual service."""

    service: str
    """Address, port and protocol, for example "10.9.0.1:80/tcp"; "mark 8" for a firewall mark."""
    mark: int
    """Firewall mark; 0 when the service has an address."""
    scheduler: str
    """Scheduler, such as "rr" or "wlc"."""
    persistent: bool
    """Whether a client always gets the same real server."""
    real_servers: int
    """Number of real servers."""
    weighted: int
    """Number of real servers with a weight above 0."""
    bound: bool | None
    """Whether its address is local to the namespace, as IPVS requires; null if unknown, or for a firewall mark."""


class Table(Facts):
    """IPVS table of one network namespace."""

    netns_label: str
    """Readable name of the namespace: "host", a pod, a container or a unit."""
    owner: str
    """"kube-proxy", "kube-router", "keepalived", "ldirectord" or "docker swarm"; empty if no manager was found."""
    services: int
    """Number of virtual services."""
    real_servers: int
    """Number of real servers of all services."""
    buckets: int
    """Size of the connection hash table, in buckets."""
    entries: int
    """Connection entries in the last sample, without the templates of persistent services."""
    unread_entries: int = 0
    """Approximate number of entries that were skipped. If above 0, all counts by state cover only the first 20,000."""
    states: Tally
    """Connection entries by the kernel's state name, such as ESTABLISHED, FIN_WAIT, TIME_WAIT or SYN_RECV."""
    connections_per_second: PerSecond[float | None]
    """New connections per second during the visit; null when the counter was reset or could not be read."""
    tcp: Seconds[int | None]
    """Timeout of idle ESTABLISHED entries in seconds; null when unknown, see `unread`."""
    tcpfin: Seconds[int | None]
    """Timeout of FIN_WAIT entries in seconds; null when unknown, see `unread`."""
    udp: Seconds[int | None]
    """Timeout of UDP entries in seconds; null when unknown, see `unread`."""
    unread: str
    """Why the timeouts are unknown; otherwise empty."""
    sysctls: dict[str, str]
    """The namespace's net.ipv4.vs.* sysctls, which also apply to IPv6, by short name, such as "conn_reuse_mode"."""
    keepalived_pid: int = 0
    """Pid of the keepalived parent process that has virtual servers in this namespace; 0 when there is none."""
    keepalived_config: str = ""
    """Path of its main configuration file; empty when there is none."""
    keepalived_config_complete: bool = False
    """Whether that configuration was fully parsed. Unexpanded templates such as `~SEQ` may define more servers."""
    timeouts_configured_at: str = ""
    """`file:line` of `lvs_timeouts` in that configuration; empty when it has none."""
    stalled: str = ""
    """Why the kube-proxy that owns it is not syncing; empty if it is, or if `kube_proxy` was not read."""


class LeftFlows(InNamespace):
    """UDP flows to a drained or removed real server. They last as long as their clients keep sending."""

    service: str
    """Virtual service, for example "10.9.0.1:53/udp"."""
    address: str
    """Address and port of the real server."""
    removed: bool
    """True if the real server was removed, so that the kernel drops these flows' packets; false if it has weight 0."""
    flows: int
    """Number of flows."""
    lasts: Seconds[int]
    """Seconds until the last of them expires."""
    idle: Seconds[int | None]
    """Seconds since the last datagram of any of them; null when the UDP timeout is unknown."""


class Members(Facts):
    """Sorted real servers of one service, for comparison with other directors."""

    every: list[str]
    """All real servers."""
    weighted: list[str]
    """Real servers with a weight above 0."""


class IpvsFacts(PartialFacts):
    """IPVS tables of the host. There are none if the kernel has no IPVS."""

    loaded: bool
    """Whether the kernel has IPVS."""
    tables: dict[str, Table]
    """Tables by namespace id. Namespaces without a virtual service are left out."""
    services: list[Service]
    """All virtual services."""
    real_servers: list[RealServer]
    """All real servers."""
    suspects: list[RealServer]
    """Real servers that are `suspect`."""
    drained: list[RealServer]
    """Real servers with weight 0."""
    members: dict[str, Members]
    """Real servers by service. A service that is in the tables of several namespaces is left out."""
    left_flows: list[LeftFlows] | None = None
    """UDP flows to drained or removed real servers, at most 50; null if they were not read."""


_MAX_STALE_FLOWS = 50
_MAX_OTHER_PORTS = 20
_SERVICE_OPTIONS = {"tcp": "-t", "udp": "-u", "sctp": "--sctp-service"}
_FORWARD_OPTIONS = {"Masq": "-m", "Tunnel": "-i"}


def parse(readings: Sequence[Reading], other_facts: JoinedFacts) -> IpvsFacts:
    """Combine the last reading's tables with the connections counted and tested in both readings. Raises ParseError."""
    require_evidence(other_facts, "netns")
    if readings[-1].text.strip() == "absent":
        return IpvsFacts(
            loaded=False, tables={}, services=[], real_servers=[], suspects=[], drained=[], members={}, left_flows=[]
        )
    if readings[0].text.strip() == "absent":
        raise NoEvidence("IPVS was loaded during the visit: run the diagnosis again")
    first_text, not_read_reasons = split_not_read(readings[0].text)
    texts = [split_inaccessible(text) for text in (first_text, *(reading.text for reading in readings[1:]))]
    samples = [parse_reading(text) for text, _ in texts]
    last_sample = samples[-1]
    inaccessible_pids = [int(pid) for _, pids in texts for pid in pids]
    inaccessible_netns = [last_sample.netns_ids[pid] for pid in inaccessible_pids if pid in last_sample.netns_ids]
    label_by_netns = label_namespaces(other_facts)
    label_by_pid = {pid: label_by_netns[inode] for pid, inode in last_sample.netns_ids.items()}
    index = ReadingsIndex.of(samples, label_by_pid)
    real_servers = [_build_real_server(key, samples, label_by_pid[key[0]], index) for key in last_sample.servers]
    seconds = readings[-1].uptime - readings[0].uptime
    tables = {
        last_sample.netns_ids[pid]: _build_table(pid, samples, label_by_pid[pid], seconds, index)
        for pid in index.service_counts
    }
    proxy = other_facts.get("kube_proxy")
    if isinstance(proxy, KubeProxyFacts) and proxy.stalled:
        stall_update = {"stalled": proxy.stalled}
        tables |= {
            netns: table.model_copy(update=stall_update)
            for netns, table in tables.items()
            if table.owner == "kube-proxy"
        }
    return IpvsFacts(
        loaded=True,
        tables=tables,
        services=[_build_service(pid, row, last_sample, label_by_pid[pid], index) for pid, row in last_sample.services],
        real_servers=real_servers,
        suspects=[server for server in real_servers if server.suspect],
        drained=[server for server in real_servers if server.weight == 0],
        members=_collect_members(last_sample, real_servers),
        left_flows=_list_stale_flows(last_sample, label_by_pid, tables),
        unseen=explain_inaccessible("the IPVS settings and addresses", inaccessible_netns, label_by_netns)
        + not_read_reasons,
    )


def _list_stale_flows(sample: IpvsReading, labels: Mapping[int, str], tables: Mapping[str, Table]) -> list[LeftFlows]:
    services = {(pid, row.name) for pid, row in sample.services}
    stale_flows = []
    for key, ttl in sample.udp_ttls.items():
        pid, service, address = key
        server = sample.servers.get(key)
        table = tables.get(sample.netns_ids[pid])
        if (pid, service) not in services or (server is not None and server.weight > 0):
            continue
        stale_flows.append(
            LeftFlows(
                netns=sample.netns_ids[pid],
                netns_label=labels[pid],
                service=service,
                address=address,
                removed=server is None,
                flows=sum(
                    count for state, count in sample.state_counts_by_server.get(key, {}).items() if state != "NONE"
                ),
                lasts=ttl,
                idle=max(0, table.udp - ttl) if table and table.udp is not None else None,
            )
        )
    return sorted(stale_flows, key=lambda stale: -stale.lasts)[:_MAX_STALE_FLOWS]


def _collect_members(sample: IpvsReading, servers: Sequence[RealServer]) -> dict[str, Members]:
    table_count_by_service = Counter(row.name for _pid, row in sample.services if row.endpoint is not None)
    members = {name: Members(every=[], weighted=[]) for name, count in table_count_by_service.items() if count == 1}
    for server in sorted(servers, key=lambda server: server.address):
        if service_members := members.get(server.service):
            service_members.every.append(server.address)
            if server.weight > 0:
                service_members.weighted.append(server.address)
    return members


def _build_real_server(key: ServerKey, samples: Sequence[IpvsReading], label: str, index: ReadingsIndex) -> RealServer:
    pid, service, address = key
    last_sample = samples[-1]
    server = last_sample.servers[key]
    state_counts = [sample.state_counts_by_server.get(key, {}) for sample in samples]
    test_results = [sample.test_results[key] for sample in samples if key in sample.test_results]
    service_stats = index.groups[pid, service]
    has_weight = server.weight > 0
    established_count = max(states.get("ESTABLISHED", 0) for states in state_counts)
    if pid in last_sample.truncated_tables:
        established_count = max(established_count, server.active)
    failed_count = state_counts[-1].get("SYN_RECV", 0) + state_counts[-1].get("CLOSE", 0)
    entry_count = sum(count for state, count in state_counts[-1].items() if state != "NONE")
    same_address_ports = service_stats.ports_by_address.get(server.endpoint.address, [])[: _MAX_OTHER_PORTS + 1]
    other_ports = sorted(port for port in same_address_ports if port != server.endpoint.port)
    has_minority_port = has_weight and service_stats.is_minority_port(server.endpoint.port)
    is_fwmark_service = service.startswith("mark ")
    needs_family = is_fwmark_service and ":" in server.endpoint.address
    excluded_addresses = index.excluded_addresses.get(pid)
    service_endpoint, _, protocol = service.rpartition("/")
    vip = service_endpoint.rpartition(":")[0].strip("[]")
    mostly_fails = not established_count and failed_count * 2 > entry_count
    is_mismatched_or_failing = not is_fwmark_service and (bool(other_ports) or has_minority_port or mostly_fails)
    needs_test = is_mismatched_or_failing and has_weight and server.forward == "Masq" and service.endswith("/tcp")
    untested_reason = _explain_missing_test(test_results, samples) if needs_test else ""
    configured_servers = (config.find_server(service, server) for config in index.configs.get(pid, ()))
    configured_server = next(filter(None, configured_servers), ConfiguredServer())
    return RealServer(
        netns=last_sample.netns_ids[pid],
        netns_label=label,
        service=service,
        address=address,
        forward=server.forward,
        weight=server.weight,
        active=server.active,
        inactive=server.inactive,
        established=established_count,
        syn_recv=min(states.get("SYN_RECV", 0) for states in state_counts),
        failed=failed_count,
        entries=entry_count,
        other_ports=other_ports,
        port_disagrees=has_minority_port,
        others_weighted=service_stats.weighted_count - 1 if has_weight else service_stats.weighted_count,
        appeared=key not in samples[0].servers,
        left_alone=not is_fwmark_service and excluded_addresses is not None and bool(excluded_addresses.contains(vip)),
        suspect=is_mismatched_or_failing,
        attempts=len(test_results),
        refused=None if untested_reason else test_results.count("refused"),
        accepted=test_results.count("accepted"),
        unanswered=test_results.count("silent") + test_results.count("unreachable"),
        sibling_accepts=any(sibling != address for sibling in service_stats.accepting_servers),
        not_tried=untested_reason,
        configured_at=configured_server.location,
        health_check_at=configured_server.check_location,
        inhibit_on_failure=configured_server.inhibit_on_failure,
        service_option=_SERVICE_OPTIONS.get(protocol, "-f"),
        service_address=service.removeprefix("mark ").partition("/")[0],
        forward_option=_FORWARD_OPTIONS.get(server.forward, "-g") + ("6" if needs_family else ""),
    )


def _explain_missing_test(test_results: Sequence[str], samples: Sequence[IpvsReading]) -> str:
    """Return why the test connections gave no result, or "" if every sample has one."""
    if not all(sample.has_test_client for sample in samples):
        return "no test connection was made: the host needs timeout, and either bash or nc"
    if len(test_results) < len(samples):
        return (
            f"only {len(test_results)} of {len(samples)} test connections were made (limit: "
            f"{MAX_TESTED_SERVERS} per sample)"
        )
    if "failed" in test_results:
        return "the test connection failed on the director itself"
    return ""


def _build_service(
    pid: int, row: _ipvs.VirtualServiceRow, sample: IpvsReading, label: str, index: ReadingsIndex
) -> Service:
    group = index.groups[pid, row.name]
    return Service(
        netns=sample.netns_ids[pid],
        netns_label=label,
        service=row.name,
        mark=row.mark,
        scheduler=sanitize_text(row.scheduler, 20),
        persistent="persistent" in row.flags,
        real_servers=group.server_count,
        weighted=group.weighted_count,
        bound=index.local_addresses[pid].contains(row.endpoint.address)
        if row.endpoint and pid in index.local_addresses
        else None,
    )


def _build_table(pid: int, samples: Sequence[IpvsReading], label: str, seconds: float, index: ReadingsIndex) -> Table:
    last_sample = samples[-1]
    entry_count_by_state = last_sample.state_counts_by_table.get(pid, {})
    tcp_timeout = tcpfin_timeout = udp_timeout = None
    unread_reason = "they were not read"
    for output in (sample.timeouts[pid] for sample in samples if pid in sample.timeouts):
        try:
            (tcp_timeout, tcpfin_timeout, udp_timeout) = _ipvs.parse_timeouts(output)
            unread_reason = ""
        except ParseError as error:
            unread_reason = sanitize_text(str(error))
    totals = [sample.connection_totals[pid] for sample in samples if pid in sample.connection_totals]
    new_connection_count = totals[-1] - totals[0] if len(totals) == len(samples) else -1
    configs = index.configs.get(pid) or [LvsConfig(0, "", complete=False)]
    config = next((config for config in configs if config.timeouts_location), configs[0])
    return Table(
        netns_label=label,
        owner=next((sample.owners[pid] for sample in samples if pid in sample.owners), ""),
        services=index.service_counts[pid],
        real_servers=index.server_counts.get(pid, 0),
        buckets=last_sample.buckets.get(pid, 0),
        entries=sum(entry_count_by_state.values()),
        unread_entries=_count_unread(last_sample, pid, sum(entry_count_by_state.values())),
        states=entry_count_by_state,
        connections_per_second=round(new_connection_count / seconds, 2)
        if seconds > 0 and new_connection_count >= 0
        else None,
        tcp=tcp_timeout,
        tcpfin=tcpfin_timeout,
        udp=udp_timeout,
        unread=unread_reason,
        sysctls=next((sample.sysctls[pid] for sample in samples if pid in sample.sysctls), {}),
        keepalived_pid=config.pid,
        keepalived_config=config.path,
        keepalived_config_complete=all(config.complete for config in configs),
        timeouts_configured_at=config.timeouts_location,
    )


def _count_unread(sample: IpvsReading, pid: int, entries_read: int) -> int:
    """Estimate the skipped entries from the real servers' own connection counts."""
    if pid not in sample.truncated_tables:
        return 0
    connection_count = sum(
        row.active + row.inactive for (table_pid, _, _), row in sample.servers.items() if table_pid == pid
    )
    return max(1, connection_count - entries_read)


PROBE = Probe(
    name="ipvs",
    question="Is this director forwarding clients only to real servers that are answering?",
    script=SCRIPT,
    parse=parse,
    facts=IpvsFacts,
    scope=Scope.NETNS,
    sampling=Sampling.COUNTER,
    cost=Cost.MODERATE,
    timeout=15.0,
    max_bytes=4_194_304,
    after=("netns",),
    optional_after=("kube_proxy",),
    gather=GATHER,
)
