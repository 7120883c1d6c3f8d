about: A restart of keepalived would also restore the weight of a drained server of another service.
facts:
  endpoints: {}
  units: {}
  netns: {}
  ipvs:
    withdrawn: [{netns: "1", service: "10.0.0.100:443/tcp", address: "10.0.0.12:443", change: c0ffee01, pruned: false, configured: true}]
    loaded: true
    tables: {"1": {owner: keepalived, keepalived_unit: keepalived.service}}
    services:
      - netns: "1"
        netns_label: host
        service: 10.0.0.100:80/tcp
        absent_servers: [{address: "10.0.0.11:80", configured_at: "/etc/keepalived/keepalived.conf:9", accepts: true, healthy: true}]
expect:
  status: critical
  findings:
    - {id: ipvs-no-real-servers, severity: critical, offers: []}
