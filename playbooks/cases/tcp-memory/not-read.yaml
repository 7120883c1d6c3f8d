about: Neither the sockets nor the counters could be read.
facts:
  socket_fds: {}
  left_open: {}
  units: {}
  netns: {}
  kernel_log: {}
  sysctl_net: {}
  tcp_ext: {unknown: timed out after 5 s}
  sockstat: {unknown: timed out after 20 s}
expect:
  status: unknown
  undecided: [tcp-memory-exhausted, tcp-memory-pressure, tcp-memory-was-exhausted, tcp-orphans, udp-memory, time-wait-overflow]
  unknown: [tcp_ext, sockstat]
  measures:
    - {id: tcp-memory-pages, absent: true}
    - {id: sockets-used, absent: true}
    - {id: tcp-sockets-in-use, absent: true}
    - {id: time-wait-sockets, absent: true}
    - {id: udp-memory-pages, absent: true}
