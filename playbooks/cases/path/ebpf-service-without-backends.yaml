about: Cilium fails connect() to a Service without backends, and the pod has no firewall.
facts:
  flow_route: {to: 10.96.1.1, port: 5432, protocol: tcp, addresses: [10.96.1.1], dataplane: Cilium, forth: {outcome: sent, next_hop: 10.0.1.1, interface: eth0, neighbour: REACHABLE}, back: null}
  flow_seen: {}
  flow_filter: {verdict: accept}
  flow_attempts: {attempts: [{outcome: forbidden}]}
expect:
  status: critical
  findings: [{id: path-ebpf-refused, evidence: {error: EPERM}}]
