about: nginx asks for exactly what somaxconn allows, so raising somaxconn cannot help.
facts:
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  sysctl_net: {namespaces: {"1": {net.core.somaxconn: "4096", net.ipv4.tcp_syncookies: "1"}}}
  tcp_ext:
    namespaces:
      "1":
        value: {ListenOverflows: 600, ListenDrops: 600, TCPReqQFullDrop: 0, TCPReqQFullDoCookies: 0}
        delta: {ListenOverflows: 600, ListenDrops: 600, TCPReqQFullDrop: 0, TCPReqQFullDoCookies: 0}
        rate: {ListenOverflows: 200.0, ListenDrops: 200.0, TCPReqQFullDrop: 0.0, TCPReqQFullDoCookies: 0.0}
  listen_queues:
    listeners:
      - {netns: "1", netns_label: host, local: "0.0.0.0:80", port: 80, drops: 900, pid: 7, dropped_per_second: 200.0, recv_q: 4097, send_q: 4096, process: nginx, unit: nginx.service, server: {backlog: 4096, source: "/etc/nginx/nginx.conf:12", setting: backlog= in its listen directive, restart: nginx.service}}
expect:
  status: critical
  findings:
    - id: accept-queue-overflow
      evidence: {limited_by: "the application's backlog (/etc/nginx/nginx.conf:12)"}
      offers: []
    - {id: accept-queue-near-full, explained_by: accept-queue-overflow}
    - {id: accept-queue-bursts, explained_by: accept-queue-overflow}
    - {id: backlog-capped, explained_by: accept-queue-overflow}
