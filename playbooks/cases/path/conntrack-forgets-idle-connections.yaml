about: A router's conntrack timeout is shorter than a client's pauses.
facts:
  flow_route:
    to: 10.20.0.100
    port: 5432
    protocol: tcp
    addresses: [10.20.0.100]
    forth: {outcome: sent, next_hop: 10.20.0.1}
    defects:
      - kind: idle-timeout
        forgotten: {table: conntrack, setting: nf_conntrack_tcp_timeout_established,
          count: 1, idle: 700, timeout: 600, needed_timeout: 7500}
  flow_seen: {}
  flow_filter: {}
  flow_attempts: {attempts: [{outcome: answered}]}
expect:
  status: critical
  findings:
    - {id: path-idle-timeout, summary: nf_conntrack_tcp_timeout_established is 600 s, offers: [{action: sysctl.set}]}
