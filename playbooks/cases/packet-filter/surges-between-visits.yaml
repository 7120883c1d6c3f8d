about: Three rules denied far more since the previous visit than in all the time before it.
facts:
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  tcp_retransmits: {}
  tcp_ext: {}
  listen_queues: {listeners: [{netns: "1", netns_label: host, address: 0.0.0.0, port: 443, process: nginx}]}
  packet_filter:
    lost_ever: 620
    totals:
      - {tool: iptables, table: filter, chain: FORWARD, hooks: [forward], packets: 100,
        rule: -A FORWARD -s 172.17.0.2/32 -j DROP}
      - {tool: iptables, table: filter, chain: INPUT, hooks: [input], packets: 310, ports: [443],
        rule: -A INPUT -p tcp --dport 443 -m connlimit --connlimit-above 20 -j DROP}
      - {tool: iptables, table: filter, chain: OUTPUT, hooks: [output], packets: 210,
        rule: -A OUTPUT -d 10.0.0.9/32 -j DROP}
previous_visit_seconds_ago: 900
previous_facts:
  packet_filter:
    lost_ever: 20
    totals:
      - {tool: iptables, table: filter, chain: INPUT, hooks: [input], packets: 10, ports: [443],
        rule: -A INPUT -p tcp --dport 443 -m connlimit --connlimit-above 20 -j DROP}
      - {tool: iptables, table: filter, chain: OUTPUT, hooks: [output], packets: 10,
        rule: -A OUTPUT -d 10.0.0.9/32 -j DROP}
expect:
  status: warning
  findings:
    - {id: forwarded-packets-filtered, event: true, evidence: {count: 100}}
    - {id: listener-filtered-for-others, event: true, evidence: {count: 300}, summary: "port 443, where nginx"}
    - {id: own-traffic-filtered, event: true, evidence: {count: 200}}
    - {id: packets-filtered, event: true, evidence: {count: 600}, explained_by: forwarded-packets-filtered}
