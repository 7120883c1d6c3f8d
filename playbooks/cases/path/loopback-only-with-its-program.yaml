about: Unbound has no `interface` line, so it listens on loopback.
facts:
  flow_route: {to: 10.66.3.2, port: 53, protocol: udp, source: 10.66.1.2, card: lan, addresses: [10.66.3.2], forth: {outcome: local}, back: null, defects: [{kind: bind-address, target: 10.66.3.2, detail: unbound}]}
  flow_seen: {listeners: [{address: 127.0.0.1}]}
  flow_filter: {}
  flow_attempts: {}
expect:
  status: critical
  findings:
    - {id: path-bound-elsewhere, explained_by: path-loopback-only}
    - id: path-loopback-only
      summary: "unbound has no listener for 10.66.3.2"
