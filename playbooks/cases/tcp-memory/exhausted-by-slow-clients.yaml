about: A server sends to thousands of slow clients. It does its work, and a restart would cut them all for nothing.
facts:
  socket_fds: {}
  left_open: {}
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}, "2": {id: "2", label: web/legacy-api}}}
  tcp_ext: {namespaces: {'1': {value: {TCPTimeWaitOverflow: 0, UdpMemErrors: 0}, delta: {TCPTimeWaitOverflow: 0, UdpMemErrors: 0}}}}
  sysctl_net: {}
  kernel_log: {}
  sockstat:
    tcp_mem_pages: 42500
    limits: {tcp_pressure: 28243, tcp_max: 42360, udp_max: 42360, max_orphans: 8192, tcp_mem: "21180 28243 42360", udp_mem: "42360 56480 84720", available: 1, page_size: 4096, memory: 4294967296}
    holders_known: true
    holders: [{pid: 99, process: api, start_time: 77, netns: "1", netns_label: host, unit: api.service, sockets: 9000, bytes: 170000000, unread: 40000, unsent: 160000000, close_wait: 180}]
expect:
  status: critical
  findings:
    - id: tcp-memory-exhausted
      cause: slow clients have not received
      offers: [{action: sysctl.set}]
    - {id: tcp-memory-pressure, explained_by: tcp-memory-exhausted, offers: [{action: sysctl.set}]}
