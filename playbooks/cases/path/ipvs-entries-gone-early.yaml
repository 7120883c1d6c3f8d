about: The entries are gone, although the timeout is long enough.
facts:
  flow_route:
    to: 10.20.0.100
    port: 5432
    protocol: tcp
    addresses: [10.20.0.100]
    forth: {outcome: sent, next_hop: 10.20.0.1}
    defects:
      - kind: idle-timeout
        forgotten: {table: IPVS, setting: the IPVS tcp timeout,
          count: 20, idle: 70, timeout: 7500, keepalive_time: 7200}
  flow_seen: {}
  flow_filter: {}
  flow_attempts: {attempts: [{outcome: answered}]}
expect:
  status: critical
  findings:
    - {id: path-idle-timeout, summary: or the table was reset}
