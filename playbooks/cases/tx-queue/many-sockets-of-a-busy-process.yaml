about: Thousands of sockets, an accept queue full of ownerless ones among them; all are in the tables.
facts:
  tcp_ext: {}
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  identity: {kernel: 4.19.25-coreos}
  kernel_log: {}
  links: {}
  sockstat: {namespaces: {"1": {used: 9000, used_grown: 400, listed: 8990, adrift: 10, adrift_before: 10, counted: true, tcp_inuse: 8700}}}
  socket_fds: {processes: [{netns: "1", sockets: 8000}]}
  qdisc: {seconds: 3.0, queues: [{netns: "1", device: eth0, kind: fq_codel, parent: root, qlen: 0, packets: 99000, drops: 20, carrier: true}]}
expect: {status: ok}
