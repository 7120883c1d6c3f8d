about: A NodePort of Calico's eBPF dataplane has neither a listener nor a DNAT rule.
facts:
  flow_route: {to: 10.0.1.5, port: 30080, protocol: tcp, addresses: [10.0.1.5], source: 10.0.1.9, card: eth0, dataplane: Calico, bypasses_firewall: true, forth: {outcome: local}, back: null}
  flow_seen: {}
  flow_filter: {verdict: accept}
  flow_attempts: {attempts: [{outcome: silent}]}
expect:
  status: warning
  findings: [{id: path-ebpf-unread}]
  undecided: [path-not-listening]
