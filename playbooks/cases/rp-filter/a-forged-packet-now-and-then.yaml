about: One packet dropped by a strict filter, in a container, on an interface whose name holds a dot.
facts:
  units: {}
  netns: {namespaces: {"7": {id: "7", label: shop}}}
  sysctl_net: {}
  routes: {}
  links: {}
  tcp_ext: {namespaces: {"7": {value: {IPReversePathFilter: 9}, delta: {IPReversePathFilter: 1}, rate: {IPReversePathFilter: 0.3}}}}
  rp_filter: {namespaces: {"7": {all: 0, interfaces: {eth0.7: 1, eth1: 0}, strict: [eth0.7]}}}
expect:
  status: ok
  findings:
    - id: rp-filter-drops
      severity: info
      summary: "shop: "
