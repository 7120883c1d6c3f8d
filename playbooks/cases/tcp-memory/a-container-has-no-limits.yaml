about: The host is a container; the memory is its machine's to watch, whatever its own log says.
facts:
  socket_fds: {}
  left_open: {}
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}, "2": {id: "2", label: web/legacy-api}}}
  tcp_ext: {namespaces: {'1': {value: {TCPTimeWaitOverflow: 0, UdpMemErrors: 0}, delta: {TCPTimeWaitOverflow: 0, UdpMemErrors: 0}}}}
  sysctl_net: {}
  kernel_log: {events: [{kind: tcp-out-of-memory, last_seconds_ago: 5.0}]}
  sockstat: {tcp_mem_pages: 500000, tcp_orphan: 90000, limits: null}
expect:
  status: ok
  measures:
    - {id: tcp-orphans, absent: true}
    - {id: tcp-memory-pages, absent: true}
    - {id: tcp-sockets-allocated, absent: true}
