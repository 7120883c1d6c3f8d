about: The server listens, but nothing rules out that it sent the reset itself.
facts:
  flow_route: {to: 10.0.3.2, port: 80, protocol: tcp, addresses: [10.0.3.2], forth: {outcome: sent, next_hop: 10.0.1.1, interface: eth0}, back: null}
  flow_seen: {listeners: [{address: 0.0.0.0, limit: 128}]}
  flow_filter: {}
  flow_attempts: {attempts: [{outcome: refused}], compared: {next_host: db-1, next_listens: true}}
expect:
  status: ok
  findings: []
