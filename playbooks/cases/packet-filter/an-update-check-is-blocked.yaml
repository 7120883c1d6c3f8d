about: The egress policy stops one connection to the internet, as it is meant to.
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  tcp_ext: {seconds: 3.0, namespaces: {"1": {}}}
  tcp_retransmits: {connections: [{netns: "1", state: SYN-SENT, peer: "203.0.113.80:80", peer_address: 203.0.113.80}]}
  listen_queues: {}
  packet_filter:
    looked: true
    seconds: 1.5
    accepts_answers: true
    denials: [{tool: iptables, table: filter, chain: OUTPUT, hooks: [output], rule: policy DROP, packets: 2}]
expect:
  status: ok
  findings: [{id: own-traffic-filtered, severity: info}, {id: packets-filtered, explained_by: own-traffic-filtered}]
