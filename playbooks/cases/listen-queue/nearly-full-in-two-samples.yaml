about: The queue is just over 80% full in two of three samples, which is enough to confirm it.
facts:
  units: {}
  socket_fds: {}
  netns: {namespaces: {"1": {id: "1", label: shop}}}
  sysctl_net: {namespaces: {"1": {net.core.somaxconn: "128", net.ipv4.tcp_syncookies: "1"}}}
  tcp_ext:
    namespaces:
      "1":
        value: {ListenOverflows: 0, ListenDrops: 0, TCPReqQFullDrop: 0, TCPReqQFullDoCookies: 0}
        delta: {ListenOverflows: 0, ListenDrops: 0, TCPReqQFullDrop: 0, TCPReqQFullDoCookies: 0}
        rate: {ListenOverflows: 0.0, ListenDrops: 0.0, TCPReqQFullDrop: 0.0, TCPReqQFullDoCookies: 0.0}
  listen_queues:
    - listeners:
        - {netns: "1", netns_label: shop, local: "0.0.0.0:80", port: 80, recv_q: 103, send_q: 128, drops: 0, wait: 0.1, pid: 7, process: nginx}
    - listeners:
        - {netns: "1", netns_label: shop, local: "0.0.0.0:80", port: 80, recv_q: 102, send_q: 128, drops: 0, wait: 0.1, pid: 7, process: nginx}
    - listeners:
        - {netns: "1", netns_label: shop, local: "0.0.0.0:80", port: 80, recv_q: 103, send_q: 128, drops: 0, wait: 0.1, pid: 7, process: nginx}
expect:
  status: warning
  findings:
    - {id: accept-queue-near-full}
    - {id: backlog-capped, severity: info, explained_by: accept-queue-near-full}
