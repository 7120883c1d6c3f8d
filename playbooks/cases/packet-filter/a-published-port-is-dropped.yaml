about: ufw allows the published port, but after DNAT the packets meet the FORWARD policy.
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  tcp_ext: {seconds: 3.0, namespaces: {"1": {}}}
  tcp_retransmits: {}
  listen_queues: {}
  packet_filter:
    looked: true
    seconds: 1.5
    tracked: true
    accepts_answers: true
    denials: [{tool: iptables, table: filter, chain: FORWARD, hooks: [forward], rule: policy DROP, packets: 2}]
    blocked_forwards:
      - {address: 10.88.0.2, port: 80, tool: iptables, table: filter, chain: FORWARD, rule: policy DROP, packets: 2, forwarded: true}
expect:
  status: warning
  findings:
    - {id: forwarded-port-filtered, summary: "dropping connections that NAT forwards to 10.88.0.2:80: policy DROP in filter FORWARD"}
    - {id: packets-filtered, explained_by: forwarded-port-filtered}
