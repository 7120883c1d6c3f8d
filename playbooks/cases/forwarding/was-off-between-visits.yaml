about: Forwarding was turned off for a while, and is on again.
facts:
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  sysctl_net: {}
  routes: {}
  tcp_ext:
    namespaces:
      "1":
        value: {IpInAddrErrors: 900, IpInReceives: 40000}
        delta: {IpInAddrErrors: 0, IpInReceives: 0}
        rate: {IpInAddrErrors: 0, IpInReceives: 0}
  forwarding: {routers: {"1": {netns_label: host, forwards4: true, forwards6: false, guests4: [shop/web-1]}}}
previous_visit_seconds_ago: 900
previous_facts:
  tcp_ext: {namespaces: {"1": {}}}
expect:
  status: warning
  findings:
    - {id: packets-not-forwarded, event: true, evidence: {count: 900}}
