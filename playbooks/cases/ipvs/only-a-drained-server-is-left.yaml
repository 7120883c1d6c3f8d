about: The other servers have gone since an approved drain, which is still an outage.
facts:
  endpoints: {}
  units: {}
  netns: {}
  ipvs:
    loaded: true
    tables: {"1": {owner: ""}}
    withdrawn: [{netns: "1", service: "10.9.0.1:80/tcp", address: "10.0.2.2:80", change: c0ffee01, pruned: false, configured: false}]
    services: [{netns: "1", netns_label: host, service: "10.9.0.1:80/tcp", real_servers: 1, weighted: 0, bound: true}]
    drained: [{netns: "1", netns_label: host, service: "10.9.0.1:80/tcp", address: "10.0.2.2:80"}]
expect:
  status: critical
  findings:
    - {id: ipvs-no-weight, severity: critical, offers: []}
