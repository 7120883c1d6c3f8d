about: "Two backups receive one multicast packet per interval, so a third router may be the master."
facts:
  units: {}
  netns: {}
  identity: {}
  keepalived:
    running: true
    seconds: 3.0
    instances: [{name: VI_1, netns: "1", netns_label: host, pid: 25, interface: eth0, vrid: 51, priority: 100, advert_interval: 1.0, master_down: 3.609, addresses: [192.0.2.10], held: [], networks: [192.0.2.0/24], joined: true, multicast_in: 3, multicast_out: 0, runs: 9}]
  keepalived_log: {source: journal, reaches: 600.0, routers: [{name: VI_1, netns: "1", netns_label: host, pid: 25, interface: eth0, vrid: 51, addresses: [192.0.2.10], networks: [192.0.2.0/24], advert_interval: 1.0, master_down: 3.609, state: FAULT}]}
others:
  - host: gw-1
    facts:
      keepalived: {running: true, seconds: 3.0, instances: [{name: VI_1, netns: "1", netns_label: host, pid: 25, interface: eth0, vrid: 51, priority: 150, advert_interval: 1.0, master_down: 3.609, addresses: [192.0.2.10], held: [], networks: [192.0.2.0/24], joined: true, multicast_in: 3, multicast_out: 0, runs: 9}]}
      keepalived_log: {source: journal, reaches: 600.0, routers: []}
expect:
  status: unknown
  undecided: [vrrp-no-master]
