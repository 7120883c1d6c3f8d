about: The founding incident; a pod's process keeps five thousand connections that its peers have left, unread.
facts:
  socket_fds: {}
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}, "2": {id: "2", label: web/legacy-api}}}
  tcp_ext: {namespaces: {'1': {value: {TCPTimeWaitOverflow: 0, UdpMemErrors: 0}, delta: {TCPTimeWaitOverflow: 0, UdpMemErrors: 0}}}}
  sysctl_net: {}
  kernel_log: {events: [{kind: tcp-out-of-memory, last_seconds_ago: 12.0, text: "TCP: out of memory -- consider tuning tcp_mem"}]}
  left_open: {close_wait: {"53129": 100}}
  sockstat:
    tcp_mem_pages: 42400
    tcp_alloc: 7385
    tcp_inuse_all: 7300
    limits: {tcp_pressure: 28243, tcp_max: 42360, udp_max: 42360, max_orphans: 8192, tcp_mem: "21180 28243 42360", udp_mem: "42360 56480 84720", available: 1, page_size: 4096, memory: 4294967296}
    holders_known: true
    holders:
      - {pid: 53129, process: legacy-api, start_time: 77, netns: "2", netns_label: web/legacy-api, pod: web/legacy-api, sockets: 5336, bytes: 150000000, unread: 149000000, close_wait: 5335}
      - {pid: 0, netns: "1", netns_label: host, sockets: 3, bytes: 2000000}
expect:
  status: critical
  findings:
    - id: tcp-memory-exhausted
      severity: critical
      evidence: {pages: 42400, pages_allowed: 42360, holders: "legacy-api[53129] in web/legacy-api 143 MB, unowned sockets in host 1 MB"}
      summary: "Largest users: legacy-api[53129]"
      offers:
        - {action: process.terminate, with: {pid: 53129, start_time: 77}, say: in web/legacy-api}
        - {action: sysctl.set, with: {netns: host, key: net.ipv4.tcp_mem, value: "42360 56480 84720"}}
    - {id: tcp-memory-pressure, explained_by: tcp-memory-exhausted, offers: []}
