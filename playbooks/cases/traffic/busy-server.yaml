about: A server is busy, and leaves four clients waiting.
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows: {listeners: [{netns: "1", netns_label: host, port: 80, waiting: 4, seconds: 3.5, accepted: 100, process: app, pid: 7, workers: 1, idle: false}]}
expect: {status: ok, findings: [{id: clients-not-accepted}]}
