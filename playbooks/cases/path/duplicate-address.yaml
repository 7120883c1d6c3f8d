about: Another machine answers ARP for the server's address.
facts:
  flow_route: {to: 10.0.3.2, port: 80, protocol: tcp, addresses: [10.0.3.2], forwards: true, forth: {outcome: sent, next_hop: 10.0.1.1, interface: eth0, neighbour: REACHABLE, mac: "02:00:00:00:00:09"}, back: null}
  flow_seen: {}
  flow_filter: {}
  flow_attempts: {attempts: [{outcome: refused}], compared: {next_host: db-1, arrives: false, next_listens: true, foreign_mac: true, refused_by_others: true}}
expect:
  status: critical
  findings: [{id: path-address-conflict}, {id: path-refused-in-transit}]
