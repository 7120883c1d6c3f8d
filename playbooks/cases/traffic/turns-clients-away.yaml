about: Redis holds exactly maxclients connections, nearly all idle and from one client, and closes new ones.
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows: {full_servers: [{netns: "1", netns_label: host, port: 6379, attempts: 9, accepted: 10000, idle: 9990, peer: 10.0.0.9, from_peer: 9980, process: redis-server, pid: 7, at_limit: true}]}
expect: {status: critical, findings: [{id: server-turns-clients-away, summary: maxclients}]}
