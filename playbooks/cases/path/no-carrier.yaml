about: Of two NICs on one subnet, the one that has the route is unplugged. That is no subnet overlap.
facts:
  flow_route: {to: 10.0.3.2, port: 80, protocol: tcp, addresses: [10.0.3.2], source: 10.0.3.9, card: eth1, forth: {outcome: local}, back: {outcome: sent, next_hop: 10.0.3.9, interface: eth0, neighbour: FAILED, no_carrier: true, port: null}}
  flow_seen: {listeners: [{address: 0.0.0.0, limit: 128}]}
  flow_filter: {}
  flow_attempts: {attempts: [{outcome: silent}]}
expect:
  status: critical
  findings: [{id: path-no-carrier, summary: "replies to 10.0.3.9 out of eth0"}, {id: path-answers-lost}]
