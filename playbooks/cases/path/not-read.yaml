about: The login may not ask for routes.
facts:
  flow_route: {unknown: needs root}
  flow_seen: {unknown: needs root}
  flow_filter: {unknown: needs root}
  flow_attempts: {unknown: needs root}
expect:
  status: unknown
  undecided: [path-link-down, path-prefix-differs, path-static-neighbor-wrong, path-gateway-wrong, path-route-discards,
    path-recent-change, path-idle-timeout, path-no-service-rules, path-wrong-interface,
    path-subnet-route-missing, path-table-unused, path-tunnel-endpoint-wrong, path-sysctl-blocks, path-dnat-mismatch,
    path-resolver-differs, path-name-not-served, path-answer-differs, path-routing-daemon,
    path-routing-session, path-routing-unread, path-overlay-differs,
    path-duplicate-address, path-mac-shared, path-duplicate-suspected, path-vrrp-no-failover, path-backend-closed,
    path-address-missing, path-no-carrier, path-tunnel-to-self,
    path-ra-ignored, path-flow-bypasses-nat, path-wireguard-no-peer, path-duplicate-mac, path-rule-missing,
    path-address-stale, path-other-address-works, path-address-conflict, path-address-gone, path-bound-elsewhere, path-bridge-bypasses-nat, path-hairpin-off,
    path-lost-in-transit, path-not-masqueraded, path-old-connections-hang, path-real-server-closed,
    path-refused-in-transit, path-replies-leave-elsewhere, path-route-shadowed, path-veth-detached,
    path-forwarding-off, path-source-refused, path-name-unknown, path-no-route, path-next-hop-silent,
    path-answers-refused, path-answers-lost, path-not-listening, path-no-real-servers, path-loopback-only, path-queue-full, path-filtered,
    path-tracking-full, path-large-packets-lost, path-flow-stale, path-name-elsewhere, path-server-silent,
    path-backend-replies-bypass, path-ebpf-refused, path-ebpf-unread, path-shaped, path-packets-dropped, path-link-loss,
    path-container-down, path-networks-separate, path-network-without-dns, path-network-isolated,
    path-bridge-address-missing, path-published-port-closed, path-published-elsewhere, path-engine-rules-missing,
    path-container-dns-failing, path-firewall-asymmetric, path-service-failed]
  unknown: [flow_route, flow_seen, flow_filter, flow_attempts]
