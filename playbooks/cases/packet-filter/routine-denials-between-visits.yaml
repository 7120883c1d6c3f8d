about: The rules denied as much as they always do.
facts:
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  tcp_retransmits: {}
  tcp_ext: {}
  listen_queues: {listeners: [{netns: "1", netns_label: host, address: 0.0.0.0, port: 443, process: nginx}]}
  packet_filter:
    lost_ever: 60600
    totals:
      - {tool: iptables, table: filter, chain: FORWARD, hooks: [forward], packets: 20100,
        rule: -A FORWARD -s 172.17.0.2/32 -j DROP}
      - {tool: iptables, table: filter, chain: INPUT, hooks: [input], packets: 20300, ports: [443],
        rule: -A INPUT -p tcp --dport 443 -m connlimit --connlimit-above 20 -j DROP}
      - {tool: iptables, table: filter, chain: OUTPUT, hooks: [output], packets: 20200,
        rule: -A OUTPUT -d 10.0.0.9/32 -j DROP}
previous_visit_seconds_ago: 900
previous_facts:
  packet_filter:
    lost_ever: 60000
    totals:
      - {tool: iptables, table: filter, chain: FORWARD, hooks: [forward], packets: 20000,
        rule: -A FORWARD -s 172.17.0.2/32 -j DROP}
      - {tool: iptables, table: filter, chain: INPUT, hooks: [input], packets: 20000, ports: [443],
        rule: -A INPUT -p tcp --dport 443 -m connlimit --connlimit-above 20 -j DROP}
      - {tool: iptables, table: filter, chain: OUTPUT, hooks: [output], packets: 20000,
        rule: -A OUTPUT -d 10.0.0.9/32 -j DROP}
expect:
  status: ok
