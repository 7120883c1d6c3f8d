about: A pod gets no reply. No rule masquerades it, but Cilium can do that in eBPF.
facts:
  flow_route: {to: 10.0.3.2, port: 80, protocol: tcp, addresses: [10.0.3.2], forwards: true, source: 172.17.0.2, card: lxc1, dataplane: Cilium, bypasses_firewall: true, forth: {outcome: sent, next_hop: 10.0.1.1, interface: eth0, neighbour: REACHABLE}, back: null}
  flow_seen: {}
  flow_filter: {source_nat: ""}
  flow_attempts: {attempts: [{outcome: silent}], compared: {from_container: true, host_connects: true}}
expect:
  status: warning
  findings: [{id: path-ebpf-unread}]
  undecided: [path-not-masqueraded]
