about: The transmit queue overflowed since the previous visit.
facts:
  tcp_ext: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  identity: {kernel: 6.1.0}
  kernel_log: {}
  links: {}
  sockstat: {}
  socket_fds: {}
  qdisc:
    entered: ["1"]
    queues: [{netns: "1", netns_label: host, device: eth0, kind: pfifo_fast, packets_ever: 90000, drops_ever: 1200}]
previous_visit_seconds_ago: 900
previous_facts:
  qdisc:
    entered: ["1"]
    queues: [{netns: "1", netns_label: host, device: eth0, kind: pfifo_fast, packets_ever: 50000, drops_ever: 200}]
expect:
  status: warning
  findings:
    - {id: qdisc-drops, event: true, evidence: {count: 1000}}
