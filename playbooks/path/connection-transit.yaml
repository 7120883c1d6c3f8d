# Connection layer: failures between the hosts.
findings:
  - id: path-idle-timeout
    title: IPVS or conntrack is forgetting idle connections
    keywords: [idle timeout, keepalive, connection pool, nf_conntrack_tcp_timeout_established]
    traits:
      layer: firewall
      rank: root
      consistent_with: [connected, answered]
      explains: [path-old-connections-hang]
    each: flow_route.defects
    as: d
    let:
      f: d.forgotten
    when: d.kind == "idle-timeout"
    severity: critical
    scope: {to: flow_route.to, port: flow_route.port}
    summary:
      - when: f.idle < f.timeout
        text: >-
          has no {f.table} entry for {plural(f.count, "open connection")} to {flow_route.endpoint}, idle for up to
          {f.idle} s: {f.setting} is {f.timeout} s now, so it was shorter, or the table was reset
      - text: >-
          has forgotten {plural(f.count, "open connection")} to {flow_route.endpoint}, idle for up to {f.idle} s:
          {f.setting} is {f.timeout} s
    impact: "idle connections to {flow_route.endpoint} are breaking"
    resolved: "idle connections to {flow_route.endpoint} are kept"
    cause:
      - when: f.idle < f.timeout
        text: >-
          Idle connections lost their entry within {f.idle} s, so {f.setting} ({f.timeout} s) was shorter, or the table
          was reset.
      - when: f.keepalive_time >= f.timeout
        text: >-
          Idle connections lose their entry after {f.timeout} s ({f.setting}), but send their first keepalive only after
          {f.keepalive_time} s.
      - text: Idle connections lose their entry after {f.timeout} s ({f.setting}).
    explanation: >-
      Neither end is notified when an entry expires. The next request on such a connection hangs or is reset, while new
      connections work. The timeout has to be longer than the clients' keepalive time.
    evidence:
      forgotten: {value: f.count, label: Without an entry, unit: connections}
      idle_seconds: {value: f.idle, label: Idle for up to, unit: seconds}
      timeout: {value: f.timeout, label: Timeout, unit: seconds}
      keepalive_time: {value: "f.keepalive_time > 0 ? dyn(f.keepalive_time) : null", label: Keepalive after, unit: seconds}
    fixes:
      - when: f.needed_timeout > 0 && f.table == "IPVS"
        steps:
          - ipvs.timeouts: {netns: host, tcp: "{f.needed_timeout}"}
            notes: Forgotten connections stay broken. Without TCP keepalive, a longer pause still breaks a connection.
      - when: f.needed_timeout > 0 && f.table == "conntrack"
        steps:
          - sysctl.set:
              netns: host
              key: net.netfilter.nf_conntrack_tcp_timeout_established
              value: "{string(f.needed_timeout)}"
            notes: Forgotten connections stay broken. Without TCP keepalive, a longer pause still breaks a connection.
    manual_steps:
      - text: Turn on TCP keepalive in the client or its pool, with an idle time below {f.timeout} s
      - text: Restart the client or its pool, so that it replaces the forgotten connections
    explains: [path-old-connections-hang]
    notes:
      - A timeout below the keepalive time is the kernel's default for IPVS, and is not reported until a connection is lost.
      - The client must be in the inventory, because only its sockets show that a connection is still open.
    sources: [ipvsadm(8), tcp(7), "https://docs.kernel.org/networking/nf_conntrack-sysctl.html"]

  - id: path-old-connections-hang
    title: Existing connections hang, but new ones work
    keywords: [idle timeout, keepalive, connection pool]
    traits: {layer: connection, consistent_with: [connected, answered]}
    let:
      reset: flow_attempts.compared.observed == "reset"
      idle: '!("flow_seen" in flow_route.unread_probes) && flow_seen.idle >= 5.0'
      large_packets_lost: flow_attempts.large == "lost"
      server: flow_route.endpoint
      idle_seconds: int(flow_seen.idle)
      ss_address: 'flow_route.ip_version == 6 ? "[" + flow_route.to + "]" : flow_route.to'
    when: >-
      flow_route.source == "" && (reset || flow_seen.stalled > 0) && size(flow_attempts.attempts) > 0
      && flow_attempts.attempts.all(a, a.outcome in ["answered", "connected", "closed", "mute"])
    severity: critical
    scope: {to: flow_route.to, port: flow_route.port}
    # A server that has forgotten a connection resets it, so only silence rules the server out.
    summary:
      - when: large_packets_lost
        text: >-
          can open new connections to {server}, but existing ones fail, and full-size packets are lost on the path (MTU)
      - when: idle && reset
        text: >-
          can open new connections to {server}, but existing ones are reset, each after being idle for {idle_seconds} s
          or more: the server, or a firewall or NAT device on the path probably forgets idle connections
      - when: idle
        text: >-
          can open new connections to {server}, but existing ones hang, each after being idle for {idle_seconds} s or
          more: a firewall or NAT device on the path probably forgets idle connections
      - when: reset
        text: >-
          can open new connections to {server}, but existing ones are reset: their state was probably lost on the path
          or at the server
      - text: >-
          can open new connections to {server}, but existing ones hang: their state was probably lost on the path or at
          the server
    impact:
      - when: reset
        text: existing connections to {server} are being reset
      - text: existing connections to {server} are hanging
    resolved: "connections to {server} no longer hang"
    cause:
      - when: large_packets_lost
        text: Full-size packets are lost on the path. New connections work.
      - when: idle && !reset
        text: A device on the path is probably dropping idle connections. New connections work.
      - text: >-
          The server, or something on the path, has probably lost the state of these connections. New connections work.
    explanation:
      - when: large_packets_lost
        text: Small packets arrive and full-size ones do not, and no ICMP error reports the smaller MTU.
      - when: idle
        text: >-
          Stateful firewalls, NAT gateways and load balancers drop their entry for an idle connection, usually without
          telling either end. TCP keepalive prevents this if its interval is shorter than the device's idle timeout.
      - text: >-
          The route works, so the state of these connections was probably lost. A firewall, NAT gateway or load balancer
          may have expired its entries, or the server may have been replaced.
    evidence:
      stalled: {value: flow_seen.stalled, label: Stalled, unit: connections}
      idle_seconds: {value: flow_seen.idle, label: Idle before, unit: seconds}
    manual_steps:
      - when: large_packets_lost
        text: Find the largest packet that passes, and lower the MTU or clamp the MSS to fit
        run: "tracepath -n {flow_route.to}"
      - when: "!large_packets_lost"
        text: >-
          Turn on TCP keepalive in the application or its pool, with an idle time below the device's timeout. The
          default is tcp_keepalive_time
        command: show sysctls tcp_keepalive_time
        run: sysctl net.ipv4.tcp_keepalive_time
      - when: "!large_packets_lost && !reset"
        text: Close the connections to this server, so that the application reconnects
        run: >-
          ss -K dst {ss_address} dport = :{flow_route.port}
    notes: ["If new connections fail too, the server is down or unreachable."]
    sources: [tcp(7), "RFC 5382, section 5"]

  - id: path-backend-replies-bypass
    title: A backend is up, but cannot reply through the load balancer
    keywords: [LVS, IPVS, NAT mode, same subnet, direct routing, SYN_RECV]
    traits: {layer: firewall, explains: [path-server-silent]}
    let:
      affected: flow_attempts.compared.stalled.filter(s, s.replies_via != "" || s.lacks_address)
      first: affected[0]
      backends: >-
        listing(affected.filter(s, s.replies_via == first.replies_via).map(s, s.address).distinct(), 4)
      same_subnet: first.replies_via == flow_route.source
    when: size(affected) > 0
    severity: critical
    scope: {to: flow_route.to, port: flow_route.port}
    summary:
      - when: first.lacks_address
        text: >-
          forwards connections to {backends} without NAT, but the virtual address {flow_route.to} is not configured
          there
      - when: same_subnet
        text: >-
          translates {flow_route.endpoint} to {backends}, whose replies bypass it: they go directly to the client
          {flow_route.source} on the same subnet
      - text: >-
          translates {flow_route.endpoint} to {backends}, whose replies bypass it: they are routed via
          {first.replies_via}
    impact: "connections that go to {backends} are hanging"
    resolved: "connections to {flow_route.endpoint} are working again"
    cause:
      - when: first.lacks_address
        text: "The virtual address {flow_route.to} is not configured on {backends}."
      - when: same_subnet
        text: "Replies from {backends} bypass the load balancer, because the client is on the same subnet."
      - text: "Replies from {backends} bypass the load balancer, because they are routed via {first.replies_via}."
    explanation:
      - when: first.lacks_address
        text: >-
          With direct routing or a tunnel, packets keep the virtual address as their destination. A real server that
          does not have that address discards them.
      - text: >-
          The backend accepts a test connection from this host, so it is up. With NAT, replies must return through this
          host, which restores the source address {flow_route.to}. Replies that bypass it have the backend's own
          address, and the client discards them.
    evidence:
      backends: {value: "affected.map(s, s.address)", label: Backends}
      replies_via: {value: first.replies_via, label: Next hop of the replies}
    manual_steps:
      - when: first.lacks_address
        text: Add {flow_route.to} to the loopback interface of each real server, with arp_ignore=1 and arp_announce=2
      - when: "!first.lacks_address && !same_subnet"
        text: On each backend, route the clients' network through this host
      - when: "!first.lacks_address && size(flow_route.servers) > 0"
        text: >-
          Use direct routing for the service (lb_kind DR in keepalived), or masquerade its connections on this host,
          which needs net.ipv4.vs.conntrack=1
      - when: "!first.lacks_address && size(flow_route.servers) == 0"
        text: Masquerade the translated connections on this host, so that the backend replies to it
    explains: [path-server-silent]
    notes:
      - Removing the backend from the load balancer does not help, because it is healthy.
      - If the backend is not in the inventory, netdiag assumes that it reaches clients on its own subnet directly.
    sources: [ipvsadm(8), "https://docs.kernel.org/networking/ipvs-sysctl.html"]

  - id: path-other-address-works
    title: Only some of the server's addresses are reachable
    keywords: [dual stack, IPv6, AAAA]
    traits: {layer: connection}
    let:
      working_address: flow_attempts.compared.working_address
      family: '"IPv" + string(flow_route.ip_version)'
      other_family: working_address.contains(":") != flow_route.to.contains(":")
    when: >-
      working_address != ""
      || flow_seen.only_ipv4_works && flow_attempts.attempts.exists(a, a.outcome in ["silent", "unreachable"])
    severity: warning
    scope: {to: flow_route.to}
    summary:
      - when: working_address == "" && other_family
        text: >-
          cannot connect to {flow_route.to}, while IPv4 connections to the same port work: it has an {family} route, but
          {family} to this destination is broken
      - when: working_address == ""
        text: cannot connect to {flow_route.to}, while IPv4 connections to the same port work
      - when: other_family
        text: >-
          cannot connect to {flow_route.to}, the first address of {flow_route.name}, but can connect to
          {working_address}: it has an {family} route, but {family} to this destination is broken
      - text: >-
          cannot connect to {flow_route.to}, the first address of {flow_route.name}, but can connect to
          {working_address}
    impact: "connections to {flow_route.to} are failing"
    resolved: "{flow_route.to} is reachable again"
    cause:
      - when: working_address == ""
        text: "{flow_route.to} is unreachable, while IPv4 works."
      - text: "{flow_route.to} is unreachable, while {working_address} works."
    explanation:
      - when: other_family
        text: >-
          Applications try a server's addresses in order, and many wait for a timeout before moving on to the next. The
          other address family works, so the fault is specific to {family}.
      - text: >-
          Applications try a server's addresses in order, and many wait for a timeout before moving on to the next. One
          of the name's servers may be down or unreachable, or its record may be stale.
    evidence:
      working_address: {value: working_address, label: Working address}
    manual_steps:
      - text: Find the last hop that answers
        run: "tracepath -n {flow_route.to}"
      - when: other_family && family == "IPv6"
        text: "Until IPv6 works, prefer IPv4: add `precedence ::ffff:0:0/96 100` to /etc/gai.conf"
    notes: ["If none of the server's addresses works, the server itself is probably down."]
    sources: [RFC 6724, RFC 8305, gai.conf(5)]

  - id: path-ebpf-unread
    title: An eBPF dataplane handles the connection
    keywords: [Cilium, Calico, network policy, ClusterIP]
    traits: {layer: connection, rank: fallback}
    when: flow_route.bypasses_firewall && flow_attempts.outcome == "silent"
    severity: warning
    scope: {to: flow_route.to}
    summary: "runs {flow_route.dataplane}, whose eBPF network policies, Services and NAT netdiag cannot read"
    impact: "connections to {flow_route.to} are hanging"
    resolved: "connections to {flow_route.to} are working again"
    cause: "netdiag cannot see what {flow_route.dataplane}'s eBPF programs do with the connection."
    explanation: >-
      {flow_route.dataplane} can drop, translate and redirect packets before the firewall and conntrack see them, so a
      connection that it drops leaves no trace there.
    evidence:
      dataplane: {value: flow_route.dataplane, label: eBPF dataplane}
    manual_steps:
      - text: Check whether a network policy selects the client or the server
        run: kubectl get networkpolicies --all-namespaces
      - text:
          - when: flow_route.dataplane == "Cilium"
            text: Look for drops with `cilium-dbg monitor --type drop` in this node's {flow_route.dataplane} pod
          - text: Look for drops with `calico-node -bpf counters dump` in this node's {flow_route.dataplane} pod
    notes: ["This finding names a limit of the diagnosis. The cause may be on another host or in the network."]
    sources: ["https://docs.cilium.io/en/stable/operations/troubleshooting/"]

  - id: path-lost-in-transit
    title: The next host has no trace of the connection
    keywords: [security group, cloud firewall, timeout]
    traits: {layer: connection, rank: fallback}
    let:
      compared: flow_attempts.compared
      out: flow_route.forth
      tunnel: out.kind in ["vxlan", "geneve", "wireguard", "ipip", "gre", "gretap", "sit", "ip6tnl", "tun"]
      ip_protocol: 'out.kind == "ipip" ? 4 : out.kind.startsWith("gre") ? 47 : 0'
      capture_port: "out.tunnel_port > 0 ? out.tunnel_port : flow_route.port"
    when: compared.arrives != null && !compared.arrives && out.outcome == "sent" && flow_attempts.outcome == "silent"
    severity: warning
    scope: {to: flow_route.to, interface: out.interface}
    summary:
      - when: "!tunnel"
        text: sends the connection out on {out.interface}, but {compared.next_host} has no trace of it
      - when: out.tunnel_port > 0
        text: >-
          sends the connection into the tunnel {out.interface} ({out.kind}, UDP port {out.tunnel_port}), but
          {compared.next_host} has no trace of it
      - when: ip_protocol > 0
        text: >-
          sends the connection into the tunnel {out.interface} ({out.kind}, IP protocol {ip_protocol}), but
          {compared.next_host} has no trace of it
      - text: sends the connection into the tunnel {out.interface}, but {compared.next_host} has no trace of it
    impact: "connections to {flow_route.to} are hanging"
    resolved: packets arrive at {compared.next_host} again
    cause:
      - when: tunnel
        text: This host routes the packets into the tunnel, but {compared.next_host} has no trace of them.
      - text: This host routes the packets to {compared.next_host}, which has no trace of them.
    explanation:
      - when: tunnel
        text: >-
          The firewalls on both hosts allow the connection, but {compared.next_host} has no trace of it. The cause is
          unknown. The tunnel may have the wrong endpoint, or a firewall or security group between the hosts may be
          blocking its packets.
      - text: >-
          The firewalls on both hosts allow the connection, but {compared.next_host} has no trace of it. The cause is
          unknown. The route may lead to the wrong next hop, or a firewall, security group or anti-spoofing filter
          between the hosts may be dropping the packets.
    evidence:
      next_host: {value: compared.next_host, label: Next host}
      interface: {value: out.interface, label: Leaves on}
      tunnel_remote: {value: out.tunnel_remote, label: Tunnel endpoint}
    manual_steps:
      - text:
          - when: out.tunnel_remote != ""
            text: Check that the tunnel endpoint {out.tunnel_remote} leads to {compared.next_host}
          - text: Check that the next hop {out.next_hop} on {out.interface} leads to {compared.next_host}
        command: show routes {flow_route.to}
        run: "ip route get {flow_route.to}"
      - text:
          - when: "!tunnel"
            text: >-
              If it does, check whether a firewall or security group between the hosts allows {flow_route.protocol} port
              {flow_route.port}. This capture shows whether any packets arrive
          - when: out.tunnel_port > 0
            text: >-
              If it does, check whether a firewall or security group between the hosts allows UDP port
              {out.tunnel_port}. This capture shows whether any packets arrive
          - text: >-
              If it does, check whether a firewall or security group between the hosts allows the tunnel's packets. This
              capture shows whether any packets arrive
        on: "{compared.next_host}"
        run: "tcpdump -ni any -c 20 port {capture_port}"
    notes:
      - "An XDP or tc program that drops packets on the receiving host causes the same symptom."
    sources: [ip-link(8), conntrack(8)]
