about: alloc is twice inuse, for half of the sockets are IPv6; a namespace with TIME_WAIT alone has no limit to read.
facts:
  socket_fds: {}
  left_open: {}
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}, "2": {id: "2", label: web/legacy-api}}}
  tcp_ext: {namespaces: {"2": {delta: {TCPTimeWaitOverflow: 0}}}}
  sysctl_net: {}
  kernel_log: {events: [{kind: tcp-out-of-memory, last_seconds_ago: 86400.0}, {kind: orphans, last_seconds_ago: 86400.0}]}
  sockstat:
    tcp_alloc: 3522
    tcp_inuse_all: 3533
    tcp_mem_pages: 551
    namespaces: {"1": {tcp_inuse: 1761, tcp6_inuse: 1772}, "2": {tcp_tw: 9000}}
    limits: {tcp_pressure: 28243, tcp_max: 42360, udp_max: 42360, max_orphans: 8192, tcp_mem: "21180 28243 42360", udp_mem: "42360 56480 84720", available: 1, page_size: 4096, memory: 4294967296}
expect: {status: ok}
