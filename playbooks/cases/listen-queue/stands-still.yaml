about: Nothing was accepted within the visit, and the first in the queue has waited 40 s.
facts:
  units: {}
  socket_fds: {}
  netns: {namespaces: {"1": {id: "1", label: shop}}}
  sysctl_net: {namespaces: {"1": {net.core.somaxconn: "4096", net.ipv4.tcp_syncookies: "1"}}}
  tcp_ext:
    namespaces:
      "1": {value: {ListenOverflows: 0, ListenDrops: 0, TCPReqQFullDrop: 0, TCPReqQFullDoCookies: 0}, delta: {ListenOverflows: 0, ListenDrops: 0, TCPReqQFullDrop: 0, TCPReqQFullDoCookies: 0}, rate: {ListenOverflows: 0.0, ListenDrops: 0.0, TCPReqQFullDrop: 0.0, TCPReqQFullDoCookies: 0.0}}
  listen_queues:
    - listeners:
        - {netns: "1", netns_label: shop, local: "0.0.0.0:80", port: 80, recv_q: 60, send_q: 4096, drops: 0, pid: 7, process: shop, unit: shop, wait: 40.0, accepted_per_second: 0.0}
    - listeners:
        - {netns: "1", netns_label: shop, local: "0.0.0.0:80", port: 80, recv_q: 60, send_q: 4096, drops: 0, pid: 7, process: shop, unit: shop, wait: 40.0, accepted_per_second: 0.0}
    - listeners:
        - {netns: "1", netns_label: shop, local: "0.0.0.0:80", port: 80, recv_q: 60, send_q: 4096, drops: 0, pid: 7, process: shop, unit: shop, wait: 40.0, accepted_per_second: 0.0}
expect:
  status: warning
  findings: [{id: accept-queue-slow, evidence: {accepted_per_second: 0.0}}]
