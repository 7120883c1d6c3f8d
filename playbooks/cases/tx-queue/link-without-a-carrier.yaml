about: Packets wait on an interface whose cable is off; that is another fault, and an old kernel counts no sockets.
facts:
  tcp_ext: {}
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  identity: {kernel: 4.19.25-coreos}
  kernel_log: {}
  links: {links: [{name: eth0, physical: true, driver: e1000e}]}
  sockstat: {namespaces: {"1": {used: null, listed: 300, adrift: null, adrift_before: null}}}
  socket_fds: {}
  qdisc: {seconds: 3.0, queues: [{netns: "1", device: eth0, kind: pfifo_fast, parent: root, qlen: 9, qlen_before: 9, carrier: false}]}
expect: {status: ok}
