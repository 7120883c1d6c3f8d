about: The host cannot drop privileges, so its logs were not read.
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows: {logs_not_read: "logs were not read: the host needs setsid"}
expect: {status: unknown, undecided: [errors-logged, limit-logged]}
