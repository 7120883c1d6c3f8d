about: A container started during the visit, so its sockets were counted only once. It has too few to matter.
facts:
  tcp_ext: {}
  units: {}
  netns: {namespaces: {"2": {id: "2", label: job}}}
  identity: {kernel: 6.1.0}
  kernel_log: {}
  links: {}
  qdisc: {}
  socket_fds: {}
  sockstat: {namespaces: {"2": {counted: true, used: 3, listed: 2, adrift: 1, adrift_before: null}}}
expect: {status: ok}
