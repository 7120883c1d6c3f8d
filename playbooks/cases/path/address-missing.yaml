about: The server has lost its address, and its other routes with it.
facts:
  flow_route: {to: 10.0.3.2, port: 80, protocol: tcp, addresses: [10.0.3.2], source: 10.0.1.2, card: eth0, forwards: true, forth: {outcome: refused, reason: Network is unreachable}, back: null}
  flow_seen: {listeners: [{address: 0.0.0.0, limit: 128}]}
  flow_filter: {}
  flow_attempts: {attempts: [{outcome: silent}], compared: {address_missing: true}}
expect:
  status: critical
  findings: [{id: path-address-missing}, {id: path-no-route}]
