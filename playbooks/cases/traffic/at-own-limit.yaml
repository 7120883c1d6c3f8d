about: HAProxy is idle and holds exactly 2,000 connections while clients wait.
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows: {listeners: [{netns: "1", netns_label: host, port: 80, waiting: 374, seconds: 18.6, accepted: 2000, process: haproxy, pid: 7, workers: 1, idle: true, at_limit: true}]}
expect: {status: warning, findings: [{id: server-at-own-limit, cause: maxconn}, {id: clients-not-accepted, explained_by: server-at-own-limit}]}
