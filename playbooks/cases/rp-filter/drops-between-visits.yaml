about: Routing was asymmetric for a while since the previous visit.
facts:
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  sysctl_net: {}
  routes: {}
  links: {}
  rp_filter: {}
  tcp_ext:
    namespaces:
      "1":
        value: {IPReversePathFilter: 200, IpInReceives: 9000}
        delta: {IPReversePathFilter: 0, IpInReceives: 0}
        rate: {IPReversePathFilter: 0, IpInReceives: 0}
previous_visit_seconds_ago: 900
previous_facts:
  tcp_ext: {namespaces: {"1": {}}}
expect:
  status: warning
  findings:
    - {id: rp-filter-drops, event: true, evidence: {count: 200}}
