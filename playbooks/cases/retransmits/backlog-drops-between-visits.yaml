about: A busy socket dropped segments. A retransmission rate of 2% is ordinary for clients on the internet.
facts:
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  tcp_retransmits: {}
  tcp_ext:
    namespaces:
      "1":
        value: {TCPSynRetrans: 0, ActiveOpens: 0, PassiveOpens: 0, TCPZeroWindowDrop: 0, TCPToZeroWindowAdv: 0,
          TCPBacklogDrop: 400, InSegs: 90000, OutSegs: 90000, RetransSegs: 1800}
        delta: {TCPSynRetrans: 0, ActiveOpens: 0, PassiveOpens: 0, TCPZeroWindowDrop: 0, TCPToZeroWindowAdv: 0,
          TCPBacklogDrop: 0, InSegs: 0, OutSegs: 0, RetransSegs: 0}
        rate: {TCPSynRetrans: 0, ActiveOpens: 0, PassiveOpens: 0, TCPZeroWindowDrop: 0, TCPToZeroWindowAdv: 0,
          TCPBacklogDrop: 0, InSegs: 0, OutSegs: 0, RetransSegs: 0}
previous_visit_seconds_ago: 900
previous_facts:
  tcp_ext: {namespaces: {"1": {}}}
expect:
  status: warning
  findings:
    - {id: socket-backlog-drops, event: true, evidence: {count: 400}}
