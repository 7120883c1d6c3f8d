# Route layer: tunnels, overlays and container networks.
findings:
  - id: path-overlay-differs
    title: A node's route or tunnel entry for another node is missing or wrong
    keywords: [CNI, flannel, FDB, VXLAN]
    traits: {layer: route, rank: root}
    each: flow_route.defects
    as: d
    when: d.kind == "overlay"
    severity: critical
    scope: {to: d.target, interface: d.interface}
    summary:
      - when: d.expected == ""
        text: "{d.detail}; the CNI agent or tunnel configuration on this node is responsible for it"
      - text: "{d.detail}; {d.expected} on this node is responsible for it"
    impact: "{d.target} is unreachable from this node"
    resolved: "{d.target} is reachable again"
    cause: "This node {d.detail}."
    explanation: >-
      Each node needs a route to the containers of every other node. With VXLAN, it also needs a neighbor entry for the
      other node's tunnel address, an FDB entry with its endpoint, and the same VNI and UDP port. These entries are lost
      when the interface is recreated or a network manager flushes them, and go stale while the agent is down.
    evidence:
      other_nodes: {value: d.witnesses, label: Nodes that differ from this one}
    manual_steps:
      - text: Compare this interface's entries with another node's
        command: show routes interface={d.interface}
        run: "ip route show dev {d.interface}; ip neigh show dev {d.interface}; bridge fdb show dev {d.interface}"
      - text:
          - when: d.expected == ""
            text: >-
              Check the CNI agent or tunnel configuration on this node and its log. Restarting an agent makes it write
              its entries again
          - text: Check {d.expected} on this node and its log. Restarting an agent makes it write its entries again
    explains: [path-no-route, path-answers-refused]
    notes:
      - A node behind NAT is reached at another endpoint than its own address, which is not reported.
      - If only two nodes were read and their VNI or port differs, either one can be wrong.
    sources: [bridge(8), "https://github.com/flannel-io/flannel/blob/master/Documentation/backends.md"]

  - id: path-tunnel-to-self
    title: The tunnel ends on this host
    keywords: [VXLAN, VTEP, flannel]
    traits: {layer: route}
    let:
      replies: flow_route.forth.tunnel_remote == "" && flow_route.back != null
      route: "replies ? flow_route.back : flow_route.forth"
    when: route.tunnel_remote != "" && flow_attempts.compared.tunnel_to_self
    severity: critical
    scope: {to: flow_route.to, interface: route.interface}
    summary:
      - when: replies
        text: >-
          sends its replies into the tunnel {route.interface}, whose remote endpoint {route.tunnel_remote} is this
          host's own address
      - text: >-
          sends the connection into the tunnel {route.interface}, whose remote endpoint {route.tunnel_remote} is this
          host's own address
    impact: "{flow_route.to} is unreachable through {route.interface}"
    resolved: "{flow_route.to} is reachable again"
    cause: The remote endpoint of {route.interface} is this host's own address {route.tunnel_remote}.
    explanation: >-
      The encapsulated packets never leave this host. An overlay network does this if its agents publish an address
      that is the same on every node, such as that of a hypervisor's NAT interface.
    evidence:
      tunnel_remote: {value: route.tunnel_remote, label: Tunnel endpoint}
    manual_steps:
      - text: >-
          Configure the tunnel, or the overlay's agent on each node, with the address at which the other nodes reach it
    notes: ["If the endpoint is another host's address, check whether the tunnel's packets arrive there."]
    sources: [ip-link(8), bridge(8)]

  - id: path-wireguard-no-peer
    title: The address is missing from the WireGuard peer's AllowedIPs
    keywords: [VPN, cryptokey routing]
    traits: {layer: route}
    let:
      address: flow_attempts.compared.not_allowed
      link: 'address == flow_route.to ? flow_route.forth.interface : flow_route.back.interface'
    when: address != ""
    severity: critical
    scope: {to: flow_route.to, interface: link}
    summary: "is dropping packets to and from {address}: it is not in the AllowedIPs of its WireGuard peer on {link}"
    impact: "{address} is unreachable through {link}"
    resolved: "{address} is reachable through {link}"
    cause: "{address} is not in its peer's AllowedIPs on {link}."
    explanation: >-
      WireGuard uses AllowedIPs to choose the peer for each outgoing packet, and drops incoming packets whose source is
      not in the sending peer's AllowedIPs. A range can belong to only one peer, so giving it to a second peer
      removes it from the first.
    evidence:
      address: {value: address, label: Address}
      peers:
        value: >-
          flow_seen.wireguard.filter(p, p.interface == link
          && !p.local).take(10).map(p, p.key + " " + p.allowed_ips.join(","))
        label: Peers and their AllowedIPs
    manual_steps:
      - text: "Add {address} to its peer's AllowedIPs, and make sure that no other peer has the same range"
        run: "wg show {link} allowed-ips"
    notes:
      - "If the address is in the peer's AllowedIPs but there is no recent handshake, the peer is unreachable."
    sources: [wg(8)]

  - id: path-networks-separate
    title: The containers are on different networks
    keywords: [Docker, Podman, Compose]
    traits: {layer: route, rank: root, explains: [path-filtered, path-no-route], fix_in: host}
    each: flow_route.defects
    as: d
    let:
      c: d.container
      client: flow_route.container
      dns_name: 'c.service == "" ? c.name : c.service'
    when: d.kind == "separate-networks"
    severity: critical
    scope: {to: flow_route.to}
    summary:
      - when: d.expected == ""
        text: "cannot reach {c.label} on a different network: it has not joined {d.actual}"
      - text: >-
          cannot reach {c.label} on a different network: it has not joined {d.actual}, where the address is. Both are on
          {d.expected}
    impact: "{client.label} cannot reach {c.label}"
    resolved: "{client.label} reaches {c.label} again"
    cause: "{client.label} has not joined the network {d.actual}."
    explanation: A container can resolve and reach only the containers on the networks that it has joined.
    manual_steps:
      - when: d.expected != ""
        text: Connect to the name {dns_name} instead of the address. It resolves on {d.expected}
      - text:
          - when: c.user == ""
            text: To use the network {d.actual}, join it
          - text: To use the network {d.actual}, join it (as {c.user})
        run: "{c.engine} network connect {d.actual} {client.name}"
      - when: client.service != ""
        text:
          - when: d.detail == ""
            text: >-
              To keep that, add {d.actual} to networks: of the Compose service {client.service}, and declare it with
              external: true
          - text: "To keep that, add {d.detail} to networks: of the Compose service {client.service}"
    explains: [path-name-unknown, path-no-route]
    notes: ["If both are on the network, look for a firewall rule."]
    sources: ["https://docs.docker.com/engine/network/drivers/bridge/"]

  - id: path-network-isolated
    title: The container's network is isolated
    keywords: [Docker, Podman, internal network]
    traits:
      layer: route
      rank: root
      consistent_with: [refused]
      explains: [path-filtered]
      intent: policy
      fix_in: host
    each: flow_route.defects
    as: d
    let:
      c: d.container
      icc_disabled: d.kind == "icc-off"
    when: d.kind in ["internal-network", "icc-off"]
    severity: critical
    scope: {to: flow_route.to}
    summary:
      - when: icc_disabled
        text: "cannot reach {c.label}: the network {d.actual} has enable_icc=false"
      - when: d.target == ""
        text: "does not publish the ports of {c.label}: the container is only on internal networks ({d.actual})"
      - text: "cannot reach {d.target}: the container is only on internal networks ({d.actual})"
    impact: "connections to {flow_route.to} are failing"
    resolved: "{flow_route.to} is reachable again"
    cause:
      - when: icc_disabled
        text: The network {d.actual} has enable_icc=false.
      - text: The network {d.actual} is internal.
    explanation:
      - when: icc_disabled
        text: Containers on this network may not connect to each other.
      - text: An internal network has no route to the outside and no published ports.
    manual_steps:
      - text:
          - when: icc_disabled
            text: >-
              If the connection should work, add both containers to a network without that setting, with {c.engine}
              network connect or networks: in the Compose file
          - text: >-
              If the connection should work, add {c.label} to a network without that setting, with {c.engine} network
              connect or networks: in the Compose file
    explains: [path-no-route, path-not-listening]
    notes: ["The isolation may be deliberate."]
    sources: ["https://docs.docker.com/engine/network/drivers/bridge/"]
