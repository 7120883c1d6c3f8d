about: Sockets came adrift while we looked, and processes that may hold them were not walked; nobody is accused.
facts:
  tcp_ext: {}
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  identity: {kernel: 4.19.25-coreos}
  kernel_log: {}
  links: {}
  qdisc: {}
  sockstat: {namespaces: {"1": {used: 900, listed: 300, adrift: 600, adrift_before: 600, counted: true}}}
  socket_fds: {unwalked: 5}
expect: {status: ok}
