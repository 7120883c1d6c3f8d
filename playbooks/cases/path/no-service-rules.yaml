about: kube-proxy did not start after a reboot.
facts:
  flow_route:
    to: 10.20.0.100
    port: 5432
    protocol: tcp
    addresses: [10.20.0.100]
    forth: {outcome: sent, next_hop: 10.20.0.1}
    defects:
      - {kind: no-service-rules, witnesses: [node-1]}
  flow_seen: {}
  flow_filter: {}
  flow_attempts: {attempts: [{outcome: silent}]}
expect:
  status: critical
  findings:
    - {id: path-no-service-rules, summary: as node-1 does}
