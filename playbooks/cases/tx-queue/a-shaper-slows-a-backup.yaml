about: A backup overshoots its shaper during slow start, and no connection times out.
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  identity: {kernel: 6.1.0}
  kernel_log: {}
  links: {}
  sockstat: {}
  socket_fds: {}
  tcp_ext:
    seconds: 3.0
    namespaces:
      "1": {value: {OutSegs: 68789, TCPTimeouts: 0}, delta: {OutSegs: 5107, TCPTimeouts: 0}, rate: {OutSegs: 1702.0}}
  qdisc:
    seconds: 3.0
    queues:
      - {netns: "1", netns_label: host, device: eth0, kind: tbf, handle: "1:", parent: root, qlen: 4, qlen_before: 4, packets: 1968, drops: 948, carrier: true}
expect:
  status: ok
  findings:
    - {id: qdisc-drops, severity: info}
