about: Twenty cookies a second in a shop's namespace, none on the host.
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}, "2": {id: "2", label: shop}}}
  sysctl_net: {namespaces: {"2": {net.ipv4.tcp_max_syn_backlog: "512"}}}
  tcp_ext:
    namespaces:
      "1": {value: {SyncookiesSent: 9000}, delta: {SyncookiesSent: 0}, rate: {SyncookiesSent: 0.0}}
      "2": {value: {SyncookiesSent: 80}, delta: {SyncookiesSent: 80}, rate: {SyncookiesSent: 20.0}}
expect:
  status: warning
  findings:
    - id: syn-cookies-sent
      severity: warning
      scope: {netns: "2"}
      summary: "shop: 20.0 SYN cookies/s"
      evidence: {tcp_max_syn_backlog: "512"}
