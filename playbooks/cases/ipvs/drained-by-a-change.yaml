about: An approved drain for maintenance is not followed by a prune.
facts:
  endpoints: {}
  units: {}
  netns: {}
  ipvs:
    withdrawn: [{netns: "1", service: "10.9.0.1:80/tcp", address: "10.0.2.2:80", change: c0ffee01, pruned: false, configured: false}]
    loaded: true
    tables: {"1": {owner: ""}}
    drained:
      - {netns: "1", netns_label: host, service: "10.9.0.1:80/tcp", address: "10.0.2.2:80", others_weighted: 2}
      - {netns: "1", netns_label: host, service: "10.9.0.1:80/tcp", address: "10.0.2.3:80", others_weighted: 2}
      - {netns: "1", netns_label: host, service: "10.9.0.1:81/tcp", address: "10.0.2.2:81", others_weighted: 2}
      - {netns: "1", netns_label: host, service: "10.9.0.2:80/tcp", address: "10.0.2.2:80", others_weighted: 0}
inventory: {ipvs: {"10.9.0.1:80/tcp": ["10.0.2.3:80"], "10.9.0.2:80/tcp": []}}
expect:
  status: ok
  findings: []
