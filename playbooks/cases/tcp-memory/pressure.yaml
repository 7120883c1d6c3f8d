about: Above the pressure threshold and below the limit; who holds it could not be told. Orphans and UDP are near theirs.
facts:
  socket_fds: {}
  left_open: {}
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}, "2": {id: "2", label: web/legacy-api}}}
  tcp_ext: {namespaces: {'1': {value: {TCPTimeWaitOverflow: 0, UdpMemErrors: 0}, delta: {TCPTimeWaitOverflow: 0, UdpMemErrors: 0}}}}
  sysctl_net: {}
  kernel_log: {}
  sockstat: {tcp_mem_pages: 30000, tcp_orphan: 7000, udp_mem_pages: 40000, limits: {tcp_pressure: 28243, tcp_max: 42360, udp_max: 42360, max_orphans: 8192, tcp_mem: "21180 28243 42360", udp_mem: "42360 56480 84720", available: 1, page_size: 4096, memory: 4294967296}}
expect:
  status: warning
  findings:
    - id: tcp-memory-pressure
      severity: warning
      summary: 30000 pages are in use
      offers: [{action: sysctl.set, with: {value: "42360 56480 84720"}}]
    - id: tcp-orphans
      severity: warning
      evidence: {orphans: 7000, orphans_allowed: 8192}
      offers: [{action: sysctl.set, with: {key: net.ipv4.tcp_max_orphans, value: "16384"}}]
    - {id: udp-memory, severity: warning, evidence: {pages: 40000, datagrams_dropped: 0}}
