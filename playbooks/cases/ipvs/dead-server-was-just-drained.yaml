about: The entries in SYN_RECV are from before an approved drain.
facts:
  endpoints: {}
  units: {}
  netns: {}
  ipvs:
    loaded: true
    tables: {"1": {owner: ""}}
    withdrawn: [{netns: "1", service: "10.9.0.1:80/tcp", address: "10.0.2.2:80", change: c0ffee01, pruned: false, configured: false}]
    services: [{netns: "1", netns_label: host, service: "10.9.0.1:80/tcp", real_servers: 2, weighted: 1, bound: true}]
    suspects: [{netns: "1", netns_label: host, service: "10.9.0.1:80/tcp", address: "10.0.2.2:80", syn_recv: 9, entries: 9, refused: 0}]
expect:
  status: ok
  findings: []
