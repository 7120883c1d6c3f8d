about: IPv6 datagrams are dropped for lack of memory, which only snmp6 counts.
facts:
  socket_fds: {}
  left_open: {}
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  tcp_ext:
    namespaces:
      "1":
        value: {TCPTimeWaitOverflow: 0, UdpMemErrors: 0, Udp6MemErrors: 900}
        delta: {TCPTimeWaitOverflow: 0, UdpMemErrors: 0, Udp6MemErrors: 60}
  sysctl_net: {}
  kernel_log: {}
  sockstat:
    udp_mem_pages: 42360
    limits: {tcp_pressure: 28243, tcp_max: 42360, udp_max: 42360, max_orphans: 8192, tcp_mem: "21180 28243 42360",
      udp_mem: "42360 56480 84720", available: 1, page_size: 4096, memory: 4294967296}
expect:
  status: critical
  findings:
    - {id: udp-memory, evidence: {datagrams_dropped: 60}}
