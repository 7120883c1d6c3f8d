about: The log tells of it two minutes ago, and the memory is free again; that is news and no fault.
facts:
  socket_fds: {}
  left_open: {}
  units: {}
  netns: {}
  tcp_ext: {namespaces: {'1': {value: {TCPTimeWaitOverflow: 0, UdpMemErrors: 0}, delta: {TCPTimeWaitOverflow: 0, UdpMemErrors: 0}}}}
  sysctl_net: {}
  kernel_log: {events: [{kind: tcp-out-of-memory, last_seconds_ago: 120.0}]}
  sockstat: {tcp_mem_pages: 100, limits: {tcp_pressure: 28243, tcp_max: 42360, udp_max: 42360, max_orphans: 8192, tcp_mem: "21180 28243 42360", udp_mem: "42360 56480 84720", available: 1, page_size: 4096, memory: 4294967296}}
expect:
  status: ok
  findings: [{id: tcp-memory-was-exhausted, severity: info, evidence: {seconds_ago: 120.0}, summary: but has recovered}]
