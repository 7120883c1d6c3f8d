about: A pod has no room for TIME_WAIT, the host has as many and room for more; UDP lost datagrams to memory.
facts:
  socket_fds: {}
  left_open: {}
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}, "2": {id: "2", label: web/shop}}}
  kernel_log: {}
  sysctl_net: {namespaces: {"1": {net.ipv4.tcp_max_tw_buckets: "262144"}, "2": {net.ipv4.tcp_max_tw_buckets: "5000"}}}
  tcp_ext:
    namespaces:
      "1": {delta: {TCPTimeWaitOverflow: 0, UdpMemErrors: 4}, rate: {TCPTimeWaitOverflow: 0.0}}
      "2": {delta: {TCPTimeWaitOverflow: 35, UdpMemErrors: 3}, rate: {TCPTimeWaitOverflow: 11.7}}
  sockstat: {namespaces: {"1": {tcp_tw: 5000, tcp_inuse: 9}, "2": {tcp_tw: 5000, tcp_inuse: 9}}, limits: {tcp_pressure: 28243, tcp_max: 42360, udp_max: 42360, max_orphans: 8192, tcp_mem: "21180 28243 42360", udp_mem: "42360 56480 84720", available: 1, page_size: 4096, memory: 4294967296}}
expect:
  status: critical
  findings:
    - {id: udp-memory, severity: critical, evidence: {datagrams_dropped: 7}}
    - id: time-wait-overflow
      severity: warning
      scope: {netns: "2"}
      evidence: {time_wait: 5000, time_wait_allowed: 5000, overflows_per_second: 11.7}
      offers: [{action: sysctl.set, with: {netns: "2", key: net.ipv4.tcp_max_tw_buckets, value: "10000"}}]
  measures:
    - {id: time-wait-sockets, scope: {namespace: web/shop}, value: 5000, limit: 5000}
