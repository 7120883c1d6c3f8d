about: A rule's old total is no increase, because the IP layer lost hardly anything since the previous visit.
facts:
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  tcp_retransmits: {}
  tcp_ext: {}
  listen_queues: {listeners: [{netns: "1", netns_label: host, address: 0.0.0.0, port: 443, process: nginx}]}
  packet_filter:
    lost_ever: 5030
    totals:
      - {tool: iptables, table: filter, chain: FORWARD, hooks: [forward], packets: 30,
        rule: -A FORWARD -s 172.17.0.2/32 -j DROP}
      - {tool: iptables, table: filter, chain: OUTPUT, hooks: [output], packets: 5000,
        rule: -A OUTPUT -d 10.0.0.9/32 -j DROP}
previous_visit_seconds_ago: 900
previous_facts:
  packet_filter:
    lost_ever: 5020
    totals:
      - {tool: iptables, table: filter, chain: FORWARD, hooks: [forward], packets: 20,
        rule: -A FORWARD -s 172.17.0.2/32 -j DROP}
expect:
  status: ok
