about: A source rule selects a table without the route to a bridge.
facts:
  flow_route:
    to: 10.20.0.100
    port: 5432
    protocol: tcp
    addresses: [10.20.0.100]
    forth: {outcome: sent, next_hop: 10.20.0.1}
    defects:
      - {kind: no-route, target: 172.18.0.2, actual: 10.20.0.1, interface: eth0, table: "100", rule: "3: from 10.20.0.5 lookup 100"}
  flow_seen: {}
  flow_filter: {}
  flow_attempts: {attempts: [{outcome: silent}]}
expect:
  status: critical
  findings:
    - {id: path-no-route, summary: in table 100}
