about: The kernel counts each tap queue of 300 virtual machines as a socket, and qemu holds all of them.
facts:
  tcp_ext: {}
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  identity: {kernel: 5.14.0}
  kernel_log: {}
  links: {}
  qdisc: {}
  sockstat: {namespaces: {"1": {used: 1500, listed: 300, adrift: 1200, adrift_before: 1200, counted: true}}}
  socket_fds: {tuns: 1200}
expect: {status: ok}
