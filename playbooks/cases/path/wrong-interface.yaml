about: A second NIC answers ARP, and its firewall zone rejects the port.
facts:
  flow_route:
    to: 10.20.0.100
    port: 5432
    protocol: tcp
    addresses: [10.20.0.100]
    forth: {outcome: sent, next_hop: 10.20.0.1}
    defects:
      - {kind: wrong-interface, actual: eth1, expected: eth0, detail: -A INPUT -j REJECT}
  flow_seen: {}
  flow_filter: {}
  flow_attempts: {attempts: [{outcome: silent}]}
expect:
  status: critical
  findings:
    - {id: path-wrong-interface, summary: instead of on eth0}
