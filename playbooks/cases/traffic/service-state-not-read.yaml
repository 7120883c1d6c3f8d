about: A listener is gone, but the state of its service could not be read.
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows: {stopped_services: null}
expect: {status: unknown, undecided: [service-down]}
