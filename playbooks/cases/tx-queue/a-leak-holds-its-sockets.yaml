about: As many sockets in no table, but a process holds a descriptor for each; that is a leak, and no queue's fault.
facts:
  tcp_ext: {}
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  identity: {kernel: 4.19.25-coreos}
  kernel_log: {}
  links: {}
  qdisc: {}
  sockstat: {namespaces: {"1": {used: 4500, listed: 300, adrift: 4200, adrift_before: 4200, counted: true}}}
  socket_fds: {processes: [{netns: "1", detached: 4190}]}
expect: {status: ok}
