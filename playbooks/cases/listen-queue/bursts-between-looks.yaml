about: Packets were dropped, the queue was full in only one sample, and the socket's own drop rate is unknown.
facts:
  units: {}
  socket_fds: {}
  netns: {namespaces: {"1": {id: "1", label: shop}}}
  sysctl_net: {namespaces: {"1": {net.core.somaxconn: "128", net.ipv4.tcp_syncookies: "1"}}}
  tcp_ext:
    namespaces:
      "1": {value: {ListenOverflows: 71, ListenDrops: 71, TCPReqQFullDrop: 0, TCPReqQFullDoCookies: 0}, delta: {ListenOverflows: 71, ListenDrops: 71, TCPReqQFullDrop: 0, TCPReqQFullDoCookies: 0}, rate: {ListenOverflows: 17.75, ListenDrops: 17.75, TCPReqQFullDrop: 0.0, TCPReqQFullDoCookies: 0.0}}
  listen_queues:
    - listeners:
        - {netns: "1", netns_label: shop, local: "0.0.0.0:80", port: 80, recv_q: 0, send_q: 128, drops: 9, pid: 7, process: nginx}
    - listeners:
        - {netns: "1", netns_label: shop, local: "0.0.0.0:80", port: 80, recv_q: 129, send_q: 128, drops: 44, pid: 7, process: nginx}
    - listeners:
        - {netns: "1", netns_label: shop, local: "0.0.0.0:80", port: 80, recv_q: 3, send_q: 128, drops: 80, pid: 7, process: nginx}
expect:
  status: warning
  findings:
    - id: accept-queue-bursts
      scope: {netns: "1"}
      summary: "shop: about 20 packets/s dropped at a full accept queue"
      evidence: {overflows: 71, listeners_that_ever_dropped: ["nginx 0.0.0.0:80"]}
  undecided: [accept-queue-overflow]
