"""Lists the findings of the `path` playbook, in the order that breaks ties between findings of one hop."""

from dataclasses import replace
from enum import StrEnum
from functools import lru_cache

from bot.core.playbook.playbook import Playbook


class PathFindingId(StrEnum):
    """If two findings of one hop rank equally, the one that is listed first is the cause."""

    FORWARDING_OFF = "path-forwarding-off"
    SOURCE_REFUSED = "path-source-refused"
    NAME_UNKNOWN = "path-name-unknown"
    NO_ROUTE = "path-no-route"
    RA_IGNORED = "path-ra-ignored"
    ADDRESS_GONE = "path-address-gone"
    LINK_DOWN = "path-link-down"
    ADDRESS_MISSING = "path-address-missing"
    PREFIX_DIFFERS = "path-prefix-differs"
    STATIC_NEIGHBOR_WRONG = "path-static-neighbor-wrong"
    GATEWAY_WRONG = "path-gateway-wrong"
    RECENT_CHANGE = "path-recent-change"
    ROUTE_DISCARDS = "path-route-discards"
    SUBNET_ROUTE_MISSING = "path-subnet-route-missing"
    TABLE_UNUSED = "path-table-unused"
    ROUTING_DAEMON = "path-routing-daemon"
    ROUTING_SESSION = "path-routing-session"
    ROUTING_UNREAD = "path-routing-unread"
    TUNNEL_ENDPOINT_WRONG = "path-tunnel-endpoint-wrong"
    OVERLAY_DIFFERS = "path-overlay-differs"
    SYSCTL_BLOCKS = "path-sysctl-blocks"
    DNAT_MISMATCH = "path-dnat-mismatch"
    BACKEND_CLOSED = "path-backend-closed"
    RESOLVER_DIFFERS = "path-resolver-differs"
    NAME_NOT_SERVED = "path-name-not-served"
    ANSWER_DIFFERS = "path-answer-differs"
    NO_CARRIER = "path-no-carrier"
    TUNNEL_TO_SELF = "path-tunnel-to-self"
    VETH_DETACHED = "path-veth-detached"
    ROUTE_SHADOWED = "path-route-shadowed"
    NEXT_HOP_SILENT = "path-next-hop-silent"
    ANSWERS_REFUSED = "path-answers-refused"
    ANSWERS_LOST = "path-answers-lost"
    SERVICE_FAILED = "path-service-failed"
    NOT_LISTENING = "path-not-listening"
    NO_REAL_SERVERS = "path-no-real-servers"
    LOOPBACK_ONLY = "path-loopback-only"
    BOUND_ELSEWHERE = "path-bound-elsewhere"
    QUEUE_FULL = "path-queue-full"
    WRONG_INTERFACE = "path-wrong-interface"
    NO_SERVICE_RULES = "path-no-service-rules"
    FILTERED = "path-filtered"
    FIREWALL_ASYMMETRIC = "path-firewall-asymmetric"
    TRACKING_FULL = "path-tracking-full"
    LARGE_PACKETS_LOST = "path-large-packets-lost"
    FLOW_STALE = "path-flow-stale"
    FLOW_BYPASSES_NAT = "path-flow-bypasses-nat"
    WIREGUARD_NO_PEER = "path-wireguard-no-peer"
    DUPLICATE_MAC = "path-duplicate-mac"
    RULE_MISSING = "path-rule-missing"
    NAME_ELSEWHERE = "path-name-elsewhere"
    ADDRESS_STALE = "path-address-stale"
    BRIDGE_BYPASSES_NAT = "path-bridge-bypasses-nat"
    HAIRPIN_OFF = "path-hairpin-off"
    BACKEND_REPLIES_BYPASS = "path-backend-replies-bypass"
    NOT_MASQUERADED = "path-not-masqueraded"
    REPLIES_LEAVE_ELSEWHERE = "path-replies-leave-elsewhere"
    IDLE_TIMEOUT = "path-idle-timeout"
    OLD_CONNECTIONS_HANG = "path-old-connections-hang"
    ADDRESS_CONFLICT = "path-address-conflict"
    DUPLICATE_ADDRESS = "path-duplicate-address"
    MAC_SHARED = "path-mac-shared"
    DUPLICATE_SUSPECTED = "path-duplicate-suspected"
    VRRP_NO_FAILOVER = "path-vrrp-no-failover"
    REFUSED_IN_TRANSIT = "path-refused-in-transit"
    OTHER_ADDRESS_WORKS = "path-other-address-works"
    EBPF_REFUSED = "path-ebpf-refused"
    EBPF_UNREAD = "path-ebpf-unread"
    LOST_IN_TRANSIT = "path-lost-in-transit"
    REAL_SERVER_CLOSED = "path-real-server-closed"
    SERVER_SILENT = "path-server-silent"
    SHAPED = "path-shaped"
    PACKETS_DROPPED = "path-packets-dropped"
    LINK_LOSS = "path-link-loss"
    CONTAINER_DOWN = "path-container-down"
    NETWORKS_SEPARATE = "path-networks-separate"
    NETWORK_WITHOUT_DNS = "path-network-without-dns"
    NETWORK_ISOLATED = "path-network-isolated"
    BRIDGE_ADDRESS_MISSING = "path-bridge-address-missing"
    PUBLISHED_PORT_CLOSED = "path-published-port-closed"
    PUBLISHED_ELSEWHERE = "path-published-elsewhere"
    ENGINE_RULES_MISSING = "path-engine-rules-missing"
    CONTAINER_DNS_FAILING = "path-container-dns-failing"


@lru_cache(maxsize=4)
def order_checks(playbook: Playbook) -> Playbook:
    """Sort the checks like `PathFindingId`, so that a finding's file does not decide a tie.

    An unlisted finding stays directly after the one above it. The result is cached because it is itself a cache key.
    """
    positions = {finding_id.value: position for position, finding_id in enumerate(PathFindingId)}
    previous_position = -1
    for check in playbook.checks:
        previous_position = positions.setdefault(check.id, previous_position)
    return replace(playbook, checks=tuple(sorted(playbook.checks, key=lambda check: positions[check.id])))
