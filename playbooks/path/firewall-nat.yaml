# Firewall layer: NAT and IPVS.
findings:
  - id: path-dnat-mismatch
    title: The DNAT rule for the port does not apply
    keywords: [port forwarding, hairpin NAT, NAT reflection]
    traits: {layer: firewall, consistent_with: [refused], assumes: [no-dnat]}
    let:
      rule: flow_filter.near_miss
    when: >-
      flow_route.forth.outcome == "local" && !flow_route.virtual && size(flow_seen.listeners) == 0 && rule != null
      && (!flow_route.bypasses_firewall || unknown(flow_route.dataplane + " can forward this port in eBPF"))
    severity: critical
    scope: {to: flow_route.to, port: flow_route.port}
    summary:
      - when: flow_route.source == ""
        text: "does not forward port {flow_route.port} to {rule.target} for this client: the DNAT rule {rule.reason}"
      - text: >-
          does not forward port {flow_route.port} to {rule.target} for this client: the DNAT rule {rule.reason}, and the
          connection from {flow_route.source} arrives on {flow_route.card}
    impact: "connections to port {flow_route.port} are failing"
    resolved: "port {flow_route.port} is being forwarded"
    cause: The DNAT rule for port {flow_route.port} {rule.reason}.
    explanation: >-
      The rule is for this port, and all of its other conditions match. Without NAT, the connection ends on this host,
      where nothing is listening. Clients on the backend's own subnet also need their source masqueraded (hairpin NAT).
    evidence:
      rule: {value: rule.rule, label: Rule}
    manual_steps:
      - when: rule.tool == "nft"
        text: If this client should have access, add a rule that matches its connections
        command: show firewall chain={rule.chain}
        run: nft list chain {rule.table} {rule.chain}
      - when: rule.tool != "nft"
        text: If this client should have access, add a rule that matches its connections
        command: show firewall chain={rule.chain}
        run: "{rule.tool} -t {rule.table} -vnL {rule.chain}"
    explains: [path-not-listening]
    notes: ["The restriction may be deliberate, as for a container port that is published on 127.0.0.1 only."]
    sources: [iptables-extensions(8), "RFC 4787, section 6"]

  - id: path-no-real-servers
    title: The IPVS service has no real servers
    keywords: [LVS, no backends, no endpoints]
    traits: {layer: firewall, consistent_with: [refused], fix_from: host}
    when: flow_route.virtual && size(flow_route.servers) == 0
    severity: critical
    scope: {to: flow_route.to, port: flow_route.port}
    summary: "rejects the connection because the IPVS service on port {flow_route.port} has no endpoints (real servers)"
    impact: "connections to port {flow_route.port} are being refused"
    resolved: "the service on port {flow_route.port} has endpoints again"
    cause: "The IPVS service on port {flow_route.port} has no endpoints."
    explanation: IPVS has this virtual service, but no real server to send its connections to.
    manual_steps:
      - text: >-
          On Kubernetes, check the Service's selector and the readiness of its pods. Otherwise, look at the health
          checks in the program that manages the IPVS table
        command: diagnose ipvs
    notes:
      - "It is normal for `ss` to show no listener on the port, because an IPVS virtual service does not use a socket."
    sources: [ipvsadm(8)]

  - id: path-flow-stale
    title: A stale conntrack entry points to an old backend
    keywords: [UDP, NAT, kube-proxy]
    traits: {layer: firewall, consistent_with: [connected, answered]}
    each: flow_seen.tracked
    as: t
    let:
      test_ports: flow_attempts.attempts.map(a, a.source_port)
      backend: '(t.server.contains(":") ? "[" + t.server + "]" : t.server) + ":" + string(t.server_port)'
      test_flows: flow_seen.tracked.filter(o, o.source_port in test_ports)
    when: >-
      flow_route.protocol == "udp" && !t.answered && t.server != flow_route.to && t.idle < 10
      && !(t.source_port in test_ports) && test_flows.size() > 0 && !test_flows.exists(o, o.server == t.server)
    severity: critical
    scope: {to: flow_route.to, server: t.server, client: t.source}
    summary: >-
      sends new flows to {test_flows[0].server}, but a stale conntrack entry still sends a flow from {t.source} to
      {t.server}
    impact: "existing sockets on {t.source} get no replies"
    resolved: existing sockets are getting replies again
    cause: "A stale conntrack entry still points to {t.server}."
    explanation: >-
      NAT picks a backend for the first packet of a flow, and conntrack keeps it for as long as packets keep coming. The
      rule has changed since, so a client that reuses its socket gets no replies.
    evidence:
      source_port: {value: t.source_port, label: Source port of the stale flow}
      new_server: {value: "test_flows[0].server", label: New flows go to}
    fixes:
      - steps:
          - flow.delete:
              service: "{flow_route.endpoint}"
              backend: "{backend}"
    manual_steps:
      - text: Delete the stale entry, so that the next packet follows the current rules
        run: conntrack -D -p udp --orig-src {t.source} --orig-dst {flow_route.to} --orig-port-dst {flow_route.port}
    notes:
      - "If new flows go to the same backend, the entry is not stale and the backend is down."
    sources: [https://conntrack-tools.netfilter.org/manual.html]

  - id: path-flow-bypasses-nat
    title: A stale conntrack entry is bypassing DNAT
    keywords: [UDP, port forwarding]
    traits: {layer: firewall, consistent_with: [refused, connected, answered]}
    each: flow_seen.tracked
    as: t
    let:
      backend: flow_filter.backends[0]
    when: >-
      flow_route.protocol == "udp" && t.server == flow_route.to && t.server_port == flow_route.port && !t.answered
      && t.idle < 10 && t.source == (flow_route.source == "" ? flow_route.forth.source : flow_route.source)
      && size(flow_filter.backends) > 0
    severity: critical
    scope: {to: flow_route.to, client: t.source}
    summary: >-
      translates new UDP flows for port {flow_route.port} to {backend.address}, but a stale conntrack entry lets the
      flow from {t.source} bypass DNAT
    impact: datagrams from {t.source} are not reaching {backend.address}
    resolved: datagrams from {t.source} are reaching {backend.address}
    cause: "Traffic from {t.source} is bypassing DNAT because its conntrack entry predates the rule."
    explanation: >-
      NAT rules apply only to the first packet of a flow. This flow started while the rule was missing, for example
      during a container restart, and each datagram keeps its conntrack entry alive.
    evidence:
      source_port: {value: t.source_port, label: Source port of the stale flow}
      backend: {value: backend.address, label: New flows go to}
    fixes:
      - steps:
          - flow.delete:
              service: "{flow_route.endpoint}"
              backend: "{flow_route.endpoint}"
    manual_steps:
      - text: Delete the stale entry, so that the next datagram follows the current rules
        run: conntrack -D -p udp --orig-src {t.source} --orig-dst {flow_route.to} --orig-port-dst {flow_route.port}
    notes:
      - If the conntrack entry already shows the translated address, NAT is working. Check whether the backend is down.
    sources: [conntrack(8)]

  - id: path-bridge-bypasses-nat
    title: Replies bypass NAT
    keywords: [br_netfilter, bridge-nf-call-iptables]
    traits: {layer: firewall}
    let:
      setting: >-
        flow_route.to.contains(":") ? "net.bridge.bridge-nf-call-ip6tables" : "net.bridge.bridge-nf-call-iptables"
      bridged: flow_route.forth.kind == "bridge"
      backend: flow_route.forth.next_hop
      lacks_snat: >-
        flow_filter.source_nat == null ? unknown("the NAT rules could not be evaluated")
        : flow_filter.source_nat == ""
      not_masqueraded: >-
        lacks_snat && (!flow_route.bypasses_firewall || unknown(flow_route.dataplane + " can masquerade in eBPF"))
    when: >-
      backend in flow_attempts.compared.backends && flow_route.card == flow_route.forth.interface
      && !(flow_route.forth.neighbour in ["FAILED", "INCOMPLETE"]) && backend != flow_route.source
      && (!bridged || flow_route.bridge_filter != "1")
      && not_masqueraded
    severity: critical
    scope: {to: flow_route.to, interface: flow_route.card}
    summary:
      - when: "!bridged"
        text: >-
          translates {flow_route.to} to {backend}, whose replies go straight to the client on {flow_route.card} and
          bypass NAT
      - when: flow_route.bridge_filter == ""
        text: >-
          translates {flow_route.to} to {backend}, whose replies go straight to the client on {flow_route.card} and
          bypass NAT: br_netfilter is not loaded
      - text: >-
          translates {flow_route.to} to {backend}, whose replies go straight to the client on {flow_route.card} and
          bypass NAT: {setting} is 0
    impact: "clients on {flow_route.card} are getting no reply from {flow_route.to}"
    resolved: "replies from {flow_route.to} arrive again"
    cause:
      - when: bridged
        text: Bridged replies bypass NAT because {setting} is off.
      - text: "Replies bypass NAT: hairpin traffic is not masqueraded."
    explanation: >-
      The client and the backend are on the same subnet, and the source is not masqueraded. The
      replies never pass through conntrack, so they come from {backend} instead of {flow_route.to}, and the client
      discards them.
    evidence:
      backend: {value: backend, label: Backend}
      bridge_filter: {value: 'bridged ? flow_route.bridge_filter : ""', label: bridge-nf-call}
    fixes:
      - when: bridged && flow_route.bridge_filter == "0"
        steps:
          - sysctl.set: {netns: host, key: "{setting}", value: "1"}
            notes: As a side effect, all bridged traffic will pass through the FORWARD chain.
    manual_steps:
      - when: bridged && flow_route.bridge_filter == ""
        text: Load br_netfilter, and add it to /etc/modules-load.d
        run: modprobe br_netfilter
      - when: bridged
        text: Enable bridge netfilter so that bridged packets pass through conntrack
        run: "sysctl -w {setting}=1"
      - when: "!bridged"
        text: Masquerade connections that return to their own subnet
        run: >-
          {flow_route.iptables} -t nat -A POSTROUTING -o {flow_route.card} -d {backend}
          -m conntrack --ctstate DNAT -j MASQUERADE
    notes:
      - >-
        Backends on another node or subnet are not affected, because their replies are routed and pass through
        conntrack.
    sources: ["https://docs.kernel.org/networking/bridge.html#netfilter", "RFC 4787, section 6"]

  - id: path-not-masqueraded
    title: Outgoing packets are not masqueraded
    keywords: [SNAT, MASQUERADE, egress]
    traits: {layer: firewall, rank: symptom}
    let:
      compared: flow_attempts.compared
      is_virtual_link: flow_route.forth.kind in ["bridge", "veth", "vxlan", "geneve"]
      # the uplink can be a bridge or a veth too
      to_container: >-
        is_virtual_link && flow_route.forth.next_hop == flow_route.to
        && flow_route.forth.interface != flow_route.gateway_interface
      lacks_snat: >-
        flow_filter.source_nat == null ? unknown("the NAT rules could not be evaluated")
        : flow_filter.source_nat == ""
      not_masqueraded: >-
        lacks_snat && (!flow_route.bypasses_firewall || unknown(flow_route.dataplane + " can masquerade in eBPF"))
    when: >-
      compared.host_connects != null && compared.host_connects && (compared.from_container || compared.next_host == "")
      && flow_route.forth.outcome == "sent" && flow_route.forth.interface != flow_route.card && !to_container
      && flow_route.forth.tunnel_port == 0 && not_masqueraded
    severity: critical
    scope: {to: flow_route.to, interface: flow_route.forth.interface}
    summary: >-
      forwards packets from {flow_route.source} on {flow_route.card} to {flow_route.forth.interface} without
      masquerading them, and no reply comes back; the host itself can connect
    impact: "{flow_route.source} cannot reach {flow_route.to}"
    resolved: "{flow_route.source} reaches {flow_route.to} again"
    cause: "No rule masquerades packets from {flow_route.source} on {flow_route.forth.interface}."
    explanation: >-
      No SNAT or MASQUERADE rule applies, so the packets leave with their private source address, to which the network
      probably has no route back. This often happens when a firewall restart flushes the nat table, which removes the
      Docker and
      CNI rules.
    evidence:
      source: {value: flow_route.source, label: Source address}
      host_connects: {value: compared.host_connects, label: The host can connect}
    manual_steps:
      - when: compared.from_container
        text: Restart Docker or the CNI agent so that it recreates its rules, or use the next step
      - text: Add a MASQUERADE rule for this address. To cover the whole subnet, pass its prefix to -s
        run: >-
          {flow_route.iptables} -t nat -A POSTROUTING -s {flow_route.source}
          -o {flow_route.forth.interface} -j MASQUERADE
    notes:
      - >-
        A routed pod network does not need masquerading. On such a network, look for a missing route back to the pods
        instead.
    sources: [iptables-extensions(8), "https://docs.docker.com/engine/network/packet-filtering-firewalls/"]

  - id: path-real-server-closed
    title: An IPVS real server is not listening
    keywords: [LVS, backend, connection refused]
    traits: {layer: firewall, consistent_with: [refused], explains: [path-not-listening], fix_from: host}
    each: flow_route.servers
    as: s
    let:
      real_server: '(s.address.contains(":") ? "[" + s.address + "]" : s.address) + ":" + string(s.port)'
      service: flow_route.endpoint
    when: s.weight > 0 && s.address + ":" + string(s.port) in flow_attempts.compared.closed
    severity: critical
    scope: {to: flow_route.to, server: s.address}
    summary: "sends connections for {service} to the IPVS real server {real_server}, where nothing is listening"
    impact: "some connections to {service} are being refused"
    resolved: "{service} sends connections only to working servers"
    cause: Real server {real_server} is not listening, but is still in the IPVS table.
    explanation: Another real server is listening, so only some connections are refused.
    evidence:
      real_server: {value: real_server, label: Real server}
      weight: {value: s.weight, label: Weight}
    manual_steps:
      - text: Find out whether the real server is stale or only down
        command: diagnose ipvs
    notes: ["If none of the real servers is listening, the whole application is down."]
    sources: [ipvsadm(8)]

  - id: path-server-silent
    title: A backend is not responding
    keywords: [load balancer, real server, endpoint]
    traits: {layer: firewall, rank: symptom, explains: [path-next-hop-silent], intent: downtime, fix_from: host}
    each: flow_seen.tracked
    as: t
    let:
      # a UDP server may stay silent on purpose, so this counts only if the others reply
      others_reply: flow_attempts.attempts.exists(a, a.outcome == "answered")
      is_test_flow: flow_attempts.attempts.exists(a, a.source_port == t.source_port)
      tests: >-
        "flow_attempts" in flow_route.unread_probes ? []
        : flow_attempts.compared.stalled.filter(s, s.address == t.server && s.port == t.server_port)
      # Replies that bypass this host leave the same entry as a dead backend, so only a test shows which it is.
      silent: flow_route.protocol == "udp" || tests.exists(s, s.reachability == "silent")
      up: tests.exists(s, s.reachability in ["accepts", "refuses"])
      # the entry of a backend that is listening is not stale, so it must not be removed
      gone: silent && !flow_attempts.compared.next_listens
      # If all backends are silent, the fault may be between them and this host, and removing one would not help.
      removable: gone && flow_seen.tracked.exists(other, other.answered && other.server != t.server)
      listening: '!("flow_attempts" in flow_route.unread_probes) && flow_attempts.compared.next_listens'
    when: >-
      t.server != flow_route.to && !t.answered && t.state != "CLOSE"
      && (flow_route.protocol == "tcp" || (others_reply && is_test_flow))
    severity: critical
    scope: {to: flow_route.to, server: t.server}
    summary:
      - when: up
        text: sends connections to {t.server}, which is responding to this host, but the client's handshakes are failing
      - when: "!silent"
        text: sends connections to {t.server}, and their handshakes are not completing. The backend was not tested
      - when: listening
        text: >-
          sends connections to {t.server}, which is not responding, although {flow_attempts.compared.next_host} is
          listening there
      - when: size(flow_route.servers) > 0
        text: >-
          sends connections to {t.server}, which is not responding: its IPVS real server for {flow_route.endpoint} still
          points there
      - text: >-
          sends connections to {t.server}, which is not responding: its DNAT rule for {flow_route.endpoint} still points
          there
    impact: "connections that go to {t.server} are hanging"
    resolved: all backends are responding again
    cause:
      - when: silent
        text: "{t.server} is not responding."
      - when: up
        text: "{t.server} is up, but the client's packets or its replies are being lost."
      - text: "Connections that go to {t.server} are not completing their handshake."
    explanation:
      - when: silent
        text: >-
          This host forwards the connections (NAT or IPVS) to {t.server}. If that server, pod or container no longer
          exists, the entry is stale, and every connection sent to it fails.
      - text: >-
          This host forwards the connections (NAT or IPVS) to {t.server}. A firewall may be dropping the client's packets
          or the replies. With NAT, the replies must also return through this host.
    evidence:
      state: {value: t.state, label: Conntrack state}
    manual_steps:
      - when: removable && size(flow_route.servers) > 0
        text: Find out whether the real server is stale or only down
        command: diagnose ipvs
      - when: gone && size(flow_route.servers) == 0
        text: Find the DNAT rule, and delete it if its backend is gone
        command: show firewall {t.server}
        run: '({flow_route.iptables}-save -t nat; nft list ruleset) | grep -F {t.server}'
      - when: "!removable"
        text: See whether the packets leave and what comes back
        run: "tcpdump -ni any -c 20 host {t.server}"
    notes: ["If connections to all backends hang, check whether their replies are being lost."]
    sources: [https://conntrack-tools.netfilter.org/manual.html]

  - id: path-no-service-rules
    title: The node has no Service rules
    keywords: [kube-proxy, ClusterIP, KUBE-SERVICES, k8s]
    traits: {layer: firewall, rank: root, consistent_with: [refused]}
    each: flow_route.defects
    as: d
    when: d.kind == "no-service-rules"
    severity: critical
    scope: {to: flow_route.to}
    summary: >-
      has no Service rules and no kube-proxy, so it does not translate the ClusterIP {flow_route.to}, as
      {d.witnesses[0]} does
    impact: pods on this node cannot reach Services
    resolved: pods on this node can reach Services again
    cause: "kube-proxy is not running on this node, which has no Service rules, unlike {d.witnesses[0]}."
    explanation: >-
      A ClusterIP exists only in the rules that kube-proxy writes on each node. They do not survive a reboot, and without
      them, the packets follow the default route.
    evidence:
      compared_with: {value: d.witnesses, label: Compared with}
    manual_steps:
      - text: Find out why kube-proxy has not started on this node
        run: kubectl get pods -A -o wide | grep kube-proxy
    notes: ["A node on which Cilium or Calico replaces kube-proxy is not reported."]
    sources: ["https://kubernetes.io/docs/reference/networking/virtual-ips/"]
