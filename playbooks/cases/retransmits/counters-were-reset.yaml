about: The namespace's counters went backwards.
facts:
  units: {}
  netns:
    namespaces:
      '1': {id: '1', label: host, host: true}
      '2': {id: '2', label: shop}
  tcp_ext:
    seconds: 4.0
    namespaces:
      '1': {value: {RetransSegs: 3, OutSegs: 90, TCPSynRetrans: 1, TCPBacklogDrop: 0, TCPZeroWindowDrop: 0, TCPToZeroWindowAdv: 0},
        delta: {}, rate: {}}
  tcp_retransmits:
    connections: []
    paths: []
    more: 0
expect: {status: unknown, undecided: [retransmission-spike, syn-retransmits, socket-backlog-drops, receiver-stalls],
    measures: [{id: retransmitted-now, absent: true}]}
