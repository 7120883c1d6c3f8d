about: A rule with an unknown target counts the test packets, which does not prove that it drops them.
facts:
  flow_route: {to: 10.96.1.1, port: 5432, protocol: tcp, addresses: [10.96.1.1], forth: {outcome: sent, next_hop: 10.0.1.1, interface: eth0, neighbour: REACHABLE}, back: null}
  flow_seen: {}
  flow_filter: {sent: 20, denials: [{tool: iptables, table: filter, chain: OUTPUT, rule: -A OUTPUT -j NFQUEUE, counted: true, packets: 20, unknown_action: true}]}
  flow_attempts: {attempts: [{outcome: silent}]}
expect:
  status: unknown
  undecided: [path-filtered]
