about: An approved prune removed the server from this director.
facts:
  units: {}
  netns: {}
  endpoints: {}
  ipvs:
    withdrawn: [{netns: "1", service: "10.108.152.210:6379/tcp", address: "172.26.7.10:6379", change: c0ffee01, pruned: true, configured: false}]
    loaded: true
    tables: {"1": {owner: "kube-proxy"}}
    services: [{netns: "1", netns_label: host, service: "10.108.152.210:6379/tcp", real_servers: 1, weighted: 1, bound: true}]
    members: {"10.108.152.210:6379/tcp": {every: ["172.26.6.185:6379"], weighted: ["172.26.6.185:6379"]}}
others:
  - host: node-2
    facts: {ipvs: {loaded: true, members: {"10.108.152.210:6379/tcp": {every: ["172.26.6.185:6379", "172.26.7.10:6379"], weighted: ["172.26.6.185:6379", "172.26.7.10:6379"]}}}}
  - host: node-3
    facts: {ipvs: {loaded: true, members: {"10.108.152.210:6379/tcp": {every: ["172.26.6.185:6379", "172.26.7.10:6379"], weighted: ["172.26.6.185:6379", "172.26.7.10:6379"]}}}}
  - host: node-4
    facts: {ipvs: {loaded: true, members: {"10.108.152.210:6379/tcp": {every: ["172.26.6.185:6379", "172.26.7.10:6379"], weighted: ["172.26.6.185:6379", "172.26.7.10:6379"]}}}}
expect:
  status: ok
  findings: []
