about: Both hold the address, with different intervals in VRRPv2.
facts:
  units: {}
  netns: {}
  identity: {}
  keepalived:
    running: true
    seconds: 3.0
    instances: [{name: VI_1, netns: "1", netns_label: host, pid: 25, interface: eth0, vrid: 51, version: 2, priority: 150, advert_interval: 1.0, master_down: 3.414, addresses: [192.0.2.10], held: [192.0.2.10], networks: [192.0.2.0/24], joined: true, multicast_in: 3, multicast_out: 3, runs: 9}]
  keepalived_log: {source: journal, reaches: 600.0, routers: [{name: VI_1, netns: "1", netns_label: host, pid: 25, interface: eth0, vrid: 51, addresses: [192.0.2.10], networks: [192.0.2.0/24], advert_interval: 1.0, master_down: 3.609, state: MASTER}]}
others:
  - host: gw-2
    facts:
      keepalived: {running: true, seconds: 3.0, instances: [{name: VI_1, netns: "1", netns_label: host, pid: 25, interface: eth0, vrid: 51, version: 2, priority: 100, advert_interval: 2.0, master_down: 3.414, addresses: [192.0.2.10], held: [192.0.2.10], networks: [192.0.2.0/24], joined: true, multicast_in: 3, multicast_out: 3, runs: 9}]}
      keepalived_log: {source: journal, reaches: 600.0, routers: []}
expect:
  status: critical
  findings:
    - id: vrrp-split-brain
      cause: "their advert intervals differ"
