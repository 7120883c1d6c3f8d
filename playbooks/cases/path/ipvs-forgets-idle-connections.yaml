about: IPVS has forgotten a pool's connections before their first keepalive.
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
          count: 20, idle: 1400, timeout: 900, keepalive_time: 7200, needed_timeout: 7500}
  flow_seen: {}
  flow_filter: {}
  flow_attempts: {attempts: [{outcome: answered}]}
expect:
  status: critical
  findings:
    - {id: path-idle-timeout, summary: the IPVS tcp timeout is 900 s, offers: [{action: ipvs.timeouts, with: {tcp: 7500}}]}
