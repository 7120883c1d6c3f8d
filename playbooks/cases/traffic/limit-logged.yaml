about: dnsmasq is refusing queries, and says why in its log.
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows: {logged_limits: [{log: journal, count: 1, message: "dnsmasq: Maximum number of concurrent DNS queries reached"}]}
expect: {status: warning, findings: [{id: limit-logged, summary: concurrent DNS queries}]}
