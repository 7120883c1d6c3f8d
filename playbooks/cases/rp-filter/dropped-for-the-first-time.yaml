about: A namespace dropped its first packets after its filters would have been read.
facts:
  units: {}
  netns: {}
  sysctl_net: {}
  routes: {}
  links: {}
  tcp_ext: {namespaces: {"7": {value: {IPReversePathFilter: 3}, delta: {IPReversePathFilter: 3}, rate: {IPReversePathFilter: 1.0}}}}
  rp_filter: {namespaces: {}}
expect: {status: unknown, undecided: [rp-filter-drops, rp-filter-unroutable]}
