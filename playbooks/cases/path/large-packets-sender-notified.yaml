about: The way is as narrow, but the sender is told and sends smaller packets.
facts:
  flow_route: {to: 10.66.3.2, port: 8080, protocol: tcp, source: 10.66.1.2, card: lan, forwards: true, addresses: [10.66.3.2], forth: {outcome: sent, next_hop: 10.66.2.2, interface: vx0, mtu: 1400, neighbour: REACHABLE}, back: {outcome: sent, next_hop: 10.66.1.2, interface: lan, mtu: 1500, neighbour: STALE}}
  flow_seen: {}
  flow_filter: {}
  flow_attempts: {attempts: [{outcome: answered, milliseconds: 1, source_port: 40000}], largest: 1500, large: passed}
expect: {status: ok}
