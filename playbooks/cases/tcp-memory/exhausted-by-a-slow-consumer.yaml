about: The service reads more slowly than its clients send, so none of its queues is stalled.
facts:
  socket_fds: {}
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}, "2": {id: "2", label: web/legacy-api}}}
  tcp_ext: {namespaces: {'1': {value: {TCPTimeWaitOverflow: 0, UdpMemErrors: 0}, delta: {TCPTimeWaitOverflow: 0, UdpMemErrors: 0}}}}
  sysctl_net: {}
  kernel_log: {}
  left_open: {}
  sockstat:
    tcp_mem_pages: 42500
    limits: {tcp_pressure: 28243, tcp_max: 42360, udp_max: 42360, max_orphans: 8192, tcp_mem: "21180 28243 42360", udp_mem: "42360 56480 84720", available: 1, page_size: 4096, memory: 694157312}
    holders_known: true
    holders: [{pid: 99, process: api, start_time: 77, netns: "1", netns_label: host, unit: api.service, sockets: 20, bytes: 170000000, unread: 165000000}]
expect:
  status: critical
  findings:
    - id: tcp-memory-exhausted
      offers: []
    - {id: tcp-memory-pressure, explained_by: tcp-memory-exhausted}
