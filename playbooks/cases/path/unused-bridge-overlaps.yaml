about: A Docker bridge without containers has no carrier, but its route is the fault.
facts:
  flow_route: {to: 10.0.3.2, port: 80, protocol: tcp, addresses: [10.0.3.2], source: 172.28.5.20, card: eth0, gateway_interface: eth0, forth: {outcome: local}, back: {outcome: sent, next_hop: 172.28.5.20, interface: br-1, kind: bridge, neighbour: FAILED, no_carrier: true, port: null}}
  flow_seen: {listeners: [{address: 0.0.0.0, limit: 128}]}
  flow_filter: {}
  flow_attempts: {attempts: [{outcome: silent}]}
expect:
  status: critical
  findings: [{id: path-route-shadowed}, {id: path-answers-lost}]
