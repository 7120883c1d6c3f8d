about: Bringing the link up would not restore its default route.
facts:
  flow_route:
    to: 10.20.0.100
    port: 5432
    protocol: tcp
    addresses: [10.20.0.100]
    forth: {outcome: sent, next_hop: 10.20.0.1}
    defects:
      - {kind: link-down, target: 10.20.0.100, interface: eth0, actual: 10.1.0.2, expected: 10.20.0.100}
  flow_seen: {}
  flow_filter: {}
  flow_attempts: {attempts: [{outcome: silent}]}
expect:
  status: critical
  findings:
    - {id: path-link-down, offers: []}
