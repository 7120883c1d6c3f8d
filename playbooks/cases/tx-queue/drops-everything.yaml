about: 'A shaper whose bucket is smaller than a packet drops everything, and nothing waits.'
facts:
  tcp_ext: {}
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
      - {netns: "1", netns_label: host, device: eth1, kind: tbf, handle: "1:", parent: root, packets: 0, drops: 4, carrier: true}
expect:
  status: warning
  findings:
    - {id: qdisc-drops, scope: {device: eth1}, evidence: {dropped_share: 1.0}}
