about: The backup does not log why its timer expired, and the master has been running since before the takeovers.
facts:
  units: {}
  netns: {}
  identity: {}
  keepalived:
    running: true
    seconds: 3.0
    instances: [{name: VI_1, netns: "1", netns_label: host, pid: 25, interface: eth0, vrid: 51, priority: 100, advert_interval: 1.0, master_down: 3.609, addresses: [192.0.2.10], held: [], networks: [192.0.2.0/24], joined: true, multicast_in: 3, multicast_out: 0, runs: 9}]
  keepalived_log: {source: journal, reaches: 600.0, routers: [{name: VI_1, netns: "1", netns_label: host, pid: 25, interface: eth0, vrid: 51, addresses: [192.0.2.10], networks: [192.0.2.0/24], advert_interval: 1.0, master_down: 3.609, state: BACKUP, moves: 4, last_move: 6.0, flapping: true, cause: adverts, late: 2, last_late: 8.0, late_now: true, late_inferred: true}]}
others:
  - host: gw-1
    facts:
      keepalived: {running: true, seconds: 3.0, instances: [{name: VI_1, netns: "1", netns_label: host, pid: 25, interface: eth0, vrid: 51, priority: 150, advert_interval: 1.0, master_down: 3.414, addresses: [192.0.2.10], held: [192.0.2.10], networks: [192.0.2.0/24], joined: true, multicast_in: 0, multicast_out: 3, runs: 9}]}
      keepalived_log: {source: journal, reaches: 600.0, routers: [{name: VI_1, netns: "1", netns_label: host, pid: 25, interface: eth0, vrid: 51, addresses: [192.0.2.10], networks: [192.0.2.0/24], advert_interval: 1.0, master_down: 3.609, state: MASTER, last_start: 90.0}]}
expect:
  status: critical
  findings:
    - id: vrrp-adverts-late
    - id: vrrp-flapping
      cause: "no host in this run logged a stall or a restart"
      explained_by: vrrp-adverts-late
