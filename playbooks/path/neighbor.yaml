# Neighbor layer: ARP and neighbor discovery.
findings:
  - id: path-static-neighbor-wrong
    title: A static neighbor entry has the wrong MAC address
    keywords: [static ARP, permanent neighbor]
    traits: {layer: neighbor, rank: root, explains: [path-address-conflict]}
    each: flow_route.defects
    as: d
    let:
      peers: listing(d.witnesses, 3)
      table: 'd.target.contains(":") ? "neighbor" : "ARP"'
    when: d.kind == "neighbor"
    severity: critical
    scope: {to: flow_route.to, interface: d.interface}
    summary:
      - when: d.detail == "owner"
        text: >-
          has a stale static {table} entry on {d.interface}: it sends packets for {d.target} to {d.actual}, but the MAC
          address of {peers} is {d.expected}
      - text: >-
          has a stale static {table} entry on {d.interface}: it sends packets for {d.target} to {d.actual}, but the MAC
          address that {peers} learned is {d.expected}
    impact: "traffic via {d.target} is being lost"
    resolved: "{d.target} is reachable again"
    cause: "The static entry for {d.target} has {d.actual} instead of {d.expected}."
    explanation: >-
      The kernel never refreshes a permanent entry, so it outlives a replaced NIC or a recreated interface. On an
      overlay network, the agent on each node writes these entries.
    evidence:
      mac: {value: d.actual, label: In the entry}
      expected_mac: {value: d.expected, label: Actual MAC address}
    manual_steps:
      - text: Correct the entry, and also the script or agent that wrote it
        run: "ip neigh replace {d.target} lladdr {d.expected} dev {d.interface} nud permanent"
    explains: [path-address-conflict]
    notes: ["An entry that points at another inventory host is followed there, and is not reported."]
    sources: [ip-neighbour(8)]

  - id: path-next-hop-silent
    title: The next hop is not responding
    keywords: [ARP, NDP, EHOSTUNREACH, no route to host]
    traits: {layer: neighbor, intent: downtime}
    let:
      out: flow_route.forth
      own_addresses: '[out.source, flow_route.back == null ? "" : flow_route.back.source]'
      # With more than gc_thresh1 neighbours, the kernel soon deletes a failed entry. What remains is this host's ICMP
      # error, which comes after 3 s of unanswered requests. A firewall rejects sooner.
      arp_timed_out: >-
        flow_attempts.attempts.exists(a, a.outcome == "unreachable" && a.sender != "" && a.sender in own_addresses
        && a.milliseconds >= 2500.0)
      unlisted_address: flow_route.strange && out.next_hop == flow_route.to
      nat_target: '!("flow_attempts" in flow_route.unread_probes) && out.next_hop in flow_attempts.compared.backends'
      ping_tool: 'out.next_hop.contains(":") ? "ping" : "arping"'
    when: out.neighbour in ["FAILED", "INCOMPLETE"] || (out.neighbour == "" && out.next_hop != "" && arp_timed_out)
    severity: critical
    scope: {to: flow_route.to, next_hop: out.next_hop}
    # The route is included because netdiag looks in the summary for the values that a recent change introduced.
    summary:
      - when: unlisted_address && out.route != ""
        text: >-
          gets no ARP or neighbour reply from the next hop {out.next_hop} on {out.interface} (route {out.route}).
          {flow_route.name} resolves to this address, which no inventory host has: the server may be down, or its DNS
          record stale
      - when: unlisted_address
        text: >-
          gets no ARP or neighbour reply from the next hop {out.next_hop} on {out.interface}. {flow_route.name} resolves
          to this address, which no inventory host has: the server may be down, or its DNS record stale
      - when: nat_target && out.route != ""
        text: >-
          gets no ARP or neighbour reply from the next hop {out.next_hop} on {out.interface}, to which a NAT rule sends
          the connection (route {out.route})
      - when: nat_target
        text: >-
          gets no ARP or neighbour reply from the next hop {out.next_hop} on {out.interface}, to which a NAT rule sends
          the connection
      - when: out.route != ""
        text: >-
          gets no ARP or neighbour reply from the next hop {out.next_hop} on {out.interface} (route
          {out.route}){out.policy}
      - text: gets no ARP or neighbour reply from the next hop {out.next_hop} on {out.interface}
    impact: "traffic via {out.next_hop} is being lost"
    resolved: "{out.next_hop} is responding again"
    cause: "{out.next_hop} is not answering ARP or neighbour discovery."
    explanation: >-
      ARP or neighbour discovery for this address gets no reply. The next hop or the link to it may be down, or its
      address may be wrong, have moved or be outside this interface's subnet.
    evidence:
      state:
        value: 'out.neighbour == "" ? "no entry" : out.neighbour'
        label: Neighbour entry
    manual_steps:
      - text: Check whether other neighbors on {out.interface} are reachable
        command: show neighbors interface={out.interface}
        run: ip neigh show dev {out.interface}
    notes:
      - >-
        If the neighbour entry is REACHABLE, the next hop is up, and the packets are being dropped there or further
        along the path.
    sources: [ip-neighbour(8)]

  - id: path-answers-lost
    title: The next hop for replies is not responding
    keywords: [ARP, NDP, return path]
    traits: {layer: neighbor, assumes: [no-snat]}
    when: 'flow_route.back != null && flow_route.back.neighbour in ["FAILED", "INCOMPLETE"]'
    severity: critical
    scope: {to: flow_route.to, next_hop: flow_route.back.next_hop}
    summary: >-
      routes its replies to {flow_route.source} via {flow_route.back.next_hop}{flow_route.back.policy}, which is not
      responding
    impact: "connections to {flow_route.to} are hanging"
    resolved: replies are reaching the client again
    cause: "Replies are routed via {flow_route.back.next_hop}, which is not responding."
    explanation: >-
      The next hop on the return route is not answering ARP or neighbour discovery. It may be down, a route to the
      client's network may be missing, or the client's address may have to be masqueraded.
    evidence:
      state: {value: flow_route.back.neighbour, label: Neighbour entry}
    manual_steps:
      - text: "Check that this next hop is up, and is the right one for {flow_route.source}"
        command: show routes {flow_route.source}
        run: "ip route get {flow_route.source}"
    notes: ["If replies do arrive but are late, the route is fine and the server is slow."]
    sources: [ip-route(8)]

  - id: path-address-conflict
    title: Another machine is answering for the address
    keywords: [IP conflict, ARP conflict]
    traits: {layer: neighbor, consistent_with: [refused]}
    let:
      compared: flow_attempts.compared
      static: flow_route.forth.neighbour == "PERMANENT"
      ipv6: flow_route.forth.next_hop.contains(":")
    when: >-
      compared.foreign_mac && compared.arrives != null && !compared.arrives
      && flow_attempts.attempts.exists(a, a.outcome in ["silent", "refused", "unreachable"])
    severity: critical
    scope: {to: flow_route.to, next_hop: flow_route.forth.next_hop}
    summary:
      - when: flow_route.forth.tunnel_port > 0
        text: >-
          sends packets for {flow_route.forth.next_hop} to {flow_route.forth.mac}, which is not a MAC address of
          {compared.next_host}: the neighbour and FDB entries of {flow_route.forth.interface} are stale
      - when: static
        text: >-
          sends packets for {flow_route.forth.next_hop} to {flow_route.forth.mac}, which is not a MAC address of
          {compared.next_host}: a static ARP entry is stale
      - text: >-
          sends packets for {flow_route.forth.next_hop} to {flow_route.forth.mac}, which is not a MAC address of
          {compared.next_host}: a duplicate IP address, or a stale ARP entry
    impact: "connections to {flow_route.to} are going to the wrong machine"
    resolved: "{flow_route.forth.next_hop} leads to {compared.next_host} again"
    cause: "{flow_route.forth.next_hop} resolves to {flow_route.forth.mac}, which is not {compared.next_host}."
    explanation: >-
      The connection never reaches {compared.next_host}, and the neighbour entry for its address points at another
      machine.
    evidence:
      mac: {value: flow_route.forth.mac, label: MAC address}
      state: {value: flow_route.forth.neighbour, label: Neighbour entry}
    manual_steps:
      - when: "!static && !ipv6"
        text: Check which machines answer for the address, and remove the address from the wrong one
        run: "arping -b -c 3 -I {flow_route.forth.interface} {flow_route.forth.next_hop}"
      - when: "!static && ipv6"
        text: Check which machines answer for the address, and remove the address from the wrong one
        run: "ndisc6 -m {flow_route.forth.next_hop} {flow_route.forth.interface}"
      - when: flow_route.forth.tunnel_port > 0
        text: Restart the overlay agent on both nodes, so that it publishes the new MAC
      - when: flow_route.forth.tunnel_port == 0
        text: Delete the neighbour entry
        run: "ip neigh del {flow_route.forth.next_hop} dev {flow_route.forth.interface}"
    notes:
      - "Proxy ARP is not a conflict. A router answers for the address, but the connection still reaches the server."
    sources: [RFC 5227, ip-neighbour(8)]

  - id: path-wrong-interface
    title: Another interface is answering ARP for the address
    keywords: [ARP flux, arp_ignore, multihoming, firewall zone]
    traits: {layer: neighbor, rank: root, consistent_with: [refused]}
    each: flow_route.defects
    as: d
    when: d.kind == "wrong-interface"
    severity: critical
    scope: {to: flow_route.to, interface: d.actual}
    summary: >-
      answers ARP for {flow_route.to} on {d.actual}, so connections arrive there instead of on {d.expected}, and its
      firewall denies them: {d.detail}
    impact: "connections to {flow_route.endpoint} are failing"
    resolved: "connections to {flow_route.to} arrive on {d.expected} again"
    cause: "{d.actual} is answering ARP for an address of {d.expected}, and the firewall denies the port on {d.actual}."
    explanation: >-
      Both interfaces are on the same link. By default, Linux answers ARP for any of its addresses on each of them, and
      the sender uses the first reply. The firewall would accept the connection on {d.expected}.
    evidence:
      arrives_on: {value: d.actual, label: Arrives on}
      belongs_to: {value: d.expected, label: Address belongs to}
      rule: {value: d.detail, label: Rule}
    manual_steps:
      - text: Make each interface answer only for its own addresses
        run: sysctl -w net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2
      - text: Update the neighbors' ARP caches, or wait until their entries expire
        run: arping -U -c 2 -I {d.expected} {flow_route.to}
    explains: [path-filtered]
    notes: ["Two interfaces on one link are not reported while the firewall accepts the connection on both."]
    sources: ["arp_ignore in https://docs.kernel.org/networking/ip-sysctl.html"]
