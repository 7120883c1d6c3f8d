about: Neither its configuration nor its log says that 2,000 connections are a limit.
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows: {listeners: [{netns: "1", netns_label: host, port: 80, waiting: 374, seconds: 48.6, accepted: 2000, process: haproxy, pid: 7, workers: 1, idle: true}]}
expect: {status: warning, findings: [{id: clients-not-accepted}]}
