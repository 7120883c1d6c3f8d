about: A packet was dropped in a container that this login may not enter, so its filter is not known.
root: false
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}, "2": {id: "2", label: "router[77]"}}, nameless: ["2"]}
  sysctl_net: {}
  routes: {}
  links: {}
  rp_filter: {namespaces: {"1": {all: 1, strict: [eth0]}}}
  tcp_ext:
    namespaces:
      "1": {value: {IPReversePathFilter: 0}, delta: {IPReversePathFilter: 0}, rate: {IPReversePathFilter: 0.0}}
      "2": {value: {IPReversePathFilter: 9}, delta: {IPReversePathFilter: 9}, rate: {IPReversePathFilter: 3.0}}
expect:
  status: unknown
  undecided: [rp-filter-drops, rp-filter-unroutable]
