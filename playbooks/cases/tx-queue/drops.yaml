about: A shaper drops a tenth of what is sent, which is not TCP, and another queue is full to the brim while it moves.
facts:
  tcp_ext: {namespaces: {"1": {value: {OutSegs: 10, TCPTimeouts: 0}, delta: {OutSegs: 0, TCPTimeouts: 0}, rate: {OutSegs: 0.0}}}}
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  identity: {kernel: 4.19.25-coreos}
  kernel_log: {}
  links: {}
  sockstat: {}
  socket_fds: {}
  qdisc:
    seconds: 2.0
    queues:
      - {netns: "1", netns_label: host, device: eth0, kind: tbf, handle: "1:", parent: root, qlen: 40, qlen_before: 40, packets: 900, drops: 100, carrier: true}
      - {netns: "1", netns_label: host, device: eth1, kind: pfifo, handle: "2:", parent: root, qlen: 95, qlen_before: 99, limit: 100, packets: 900, carrier: true}
expect:
  status: warning
  findings:
    - {id: qdisc-drops, severity: warning, scope: {device: eth0}, evidence: {drops_per_second: 50.0, dropped_share: 0.1}}
    - {id: qdisc-drops, severity: warning, scope: {device: eth1}, evidence: {packets_waiting: 95, limit: 100}}
