about: No single process holds most of the unread data, and a higher limit is still no fix.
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
    holders:
      - {pid: 97, process: api, start_time: 77, netns: "1", netns_label: host, unit: api.service, sockets: 20, bytes: 57000000, unread: 56000000}
      - {pid: 98, process: api, start_time: 77, netns: "1", netns_label: host, unit: api.service, sockets: 20, bytes: 57000000, unread: 56000000}
      - {pid: 99, process: api, start_time: 77, netns: "1", netns_label: host, unit: api.service, sockets: 20, bytes: 57000000, unread: 56000000}
expect:
  status: critical
  findings:
    - {id: tcp-memory-exhausted, offers: []}
    - {id: tcp-memory-pressure, explained_by: tcp-memory-exhausted, offers: []}
