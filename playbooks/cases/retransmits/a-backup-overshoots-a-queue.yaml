about: A backup overshoots a queue during slow start. TCP repairs the burst without a timeout.
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  tcp_ext:
    seconds: 3.0
    namespaces:
      "1":
        value: {RetransSegs: 1824, TCPSynRetrans: 0, OutSegs: 5107, TCPTimeouts: 0, TCPSackRecovery: 4, TCPLostRetransmit: 0, ActiveOpens: 1,
          PassiveOpens: 3, TCPBacklogDrop: 0, TCPZeroWindowDrop: 0, TCPToZeroWindowAdv: 0, TCPFromZeroWindowAdv: 0}
        delta: {RetransSegs: 1824, TCPSynRetrans: 0, OutSegs: 5107, TCPTimeouts: 0, TCPSackRecovery: 4, TCPLostRetransmit: 0, ActiveOpens: 1,
          PassiveOpens: 3, TCPBacklogDrop: 0, TCPZeroWindowDrop: 0, TCPToZeroWindowAdv: 0, TCPFromZeroWindowAdv: 0}
        rate: {TCPSynRetrans: 0.0, TCPBacklogDrop: 0.0, TCPZeroWindowDrop: 0.0, TCPToZeroWindowAdv: 0.0}
  tcp_retransmits: {}
expect:
  status: ok
  findings:
    - {id: retransmission-spike, severity: info}
