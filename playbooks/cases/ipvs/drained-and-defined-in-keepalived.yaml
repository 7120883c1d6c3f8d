about: keepalived would add the drained server again, so removing it from the table is not offered.
inventory: {ipvs: {"10.9.0.1:80/tcp": ["10.0.3.2:80"]}}
facts:
  endpoints: {}
  netns: {}
  ipvs:
    loaded: true
    tables: {"1": {owner: keepalived, keepalived_pid: 812}}
    drained:
      - {netns: "1", netns_label: host, service: "10.9.0.1:80/tcp", address: "10.0.2.2:80", others_weighted: 1,
         configured_at: "/etc/keepalived/keepalived.conf:14"}
expect:
  status: ok
  findings: [{id: ipvs-drained-real-server, offers: []}]
