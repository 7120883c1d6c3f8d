about: A restart would fail as the last start did.
facts:
  flow_route:
    to: 10.20.0.100
    port: 5432
    protocol: tcp
    addresses: [10.20.0.100]
    forth: {outcome: sent, next_hop: 10.20.0.1}
    defects:
      - kind: unit-failed
        target: redis-server.service
        actual: exit-code, status 1
        failure: {reason: 'logged "Bad directive" while starting', persists: true}
  flow_seen: {}
  flow_filter: {}
  flow_attempts: {attempts: [{outcome: refused}]}
expect:
  status: critical
  findings:
    - {id: path-service-failed, summary: Bad directive, offers: []}
