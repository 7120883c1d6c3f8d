about: CentOS 7 counts the sockets of all namespaces together, so nobody can tell which are adrift in one of them.
facts:
  tcp_ext: {}
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  identity: {kernel: 3.10.0-1160.el7.x86_64}
  kernel_log: {}
  links: {}
  qdisc: {}
  sockstat: {namespaces: {"1": {listed: 300, counted: false}}}
  socket_fds: {}
expect: {status: ok}
