about: Two segments of a hundred are lost towards a database.
facts:
  units: {}
  netns:
    namespaces:
      '1': {id: '1', label: host, host: true}
      '2': {id: '2', label: shop}
  tcp_ext:
    seconds: 4.0
    namespaces:
      '1': {value: {RetransSegs: 0, TCPSynRetrans: 0, OutSegs: 5000, TCPTimeouts: 0, TCPLostRetransmit: 0, ActiveOpens: 10,
          PassiveOpens: 10, TCPBacklogDrop: 0, TCPZeroWindowDrop: 0, TCPToZeroWindowAdv: 0, TCPFromZeroWindowAdv: 0},
        delta: {RetransSegs: 0, TCPSynRetrans: 0, OutSegs: 5000, TCPTimeouts: 0, TCPLostRetransmit: 0, ActiveOpens: 10,
          PassiveOpens: 10, TCPBacklogDrop: 0, TCPZeroWindowDrop: 0, TCPToZeroWindowAdv: 0, TCPFromZeroWindowAdv: 0},
        rate: {RetransSegs: 0.0, TCPSynRetrans: 0.0, OutSegs: 1250.0, TCPTimeouts: 0.0, TCPLostRetransmit: 0.0,
          ActiveOpens: 2.5, PassiveOpens: 2.5, TCPBacklogDrop: 0.0, TCPZeroWindowDrop: 0.0, TCPToZeroWindowAdv: 0.0,
          TCPFromZeroWindowAdv: 0.0}}
      '2': {value: {RetransSegs: 100, TCPSynRetrans: 0, OutSegs: 5000, TCPTimeouts: 20, TCPLostRetransmit: 0, ActiveOpens: 10,
          PassiveOpens: 10, TCPBacklogDrop: 0, TCPZeroWindowDrop: 0, TCPToZeroWindowAdv: 0, TCPFromZeroWindowAdv: 0},
        delta: {RetransSegs: 100, TCPSynRetrans: 0, OutSegs: 5000, TCPTimeouts: 20, TCPLostRetransmit: 0, ActiveOpens: 10,
          PassiveOpens: 10, TCPBacklogDrop: 0, TCPZeroWindowDrop: 0, TCPToZeroWindowAdv: 0, TCPFromZeroWindowAdv: 0},
        rate: {RetransSegs: 25.0, TCPSynRetrans: 0.0, OutSegs: 1250.0, TCPTimeouts: 5.0, TCPLostRetransmit: 0.0,
          ActiveOpens: 2.5, PassiveOpens: 2.5, TCPBacklogDrop: 0.0, TCPZeroWindowDrop: 0.0, TCPToZeroWindowAdv: 0.0,
          TCPFromZeroWindowAdv: 0.0}}
  tcp_retransmits:
    connections: [{netns: '2', netns_label: shop, state: ESTAB, local: '10.0.0.2:40000', peer: '10.0.0.9:5432',
        peer_address: 10.0.0.9, send_q: 3000, tries: 2, resent: 7, mss: 1448, pmtu: 1500}]
    paths: []
    more: 0
expect:
  status: warning
  findings:
  - {id: retransmission-spike, severity: warning, scope: {netns: '2'}, evidence: {percent: 1.961, peers: [10.0.0.9], connections: ['10.0.0.2:40000
          > 10.0.0.9:5432, retries 2, retransmitted 7']}, summary: 'shop: 2.0% of segments were retransmissions (100 of 5100)'}
  measures:
    - {id: retransmitted-now, scope: {namespace: shop}, value: 2}
    - {id: retransmitted-share, scope: {namespace: shop}, value: 2}
