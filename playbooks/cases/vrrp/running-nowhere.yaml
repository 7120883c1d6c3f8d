about: "keepalived is configured on both routers, and running on neither."
facts:
  units: {}
  netns: {}
  identity: {}
  keepalived:
    running: false
    seconds: 3.0
    instances: [{name: VI_1, netns: "1", netns_label: host, pid: 0, interface: eth0, vrid: 51, priority: 100, advert_interval: 1.0, master_down: 3.609, addresses: [192.0.2.10], held: [], networks: [192.0.2.0/24], joined: true, multicast_in: 0, multicast_out: 0, runs: 9}]
  keepalived_log: {source: journal, reaches: 600.0, routers: []}
others:
  - host: gw-1
    facts:
      keepalived: {running: false, seconds: 3.0, instances: [{name: VI_1, netns: "1", netns_label: host, pid: 0, interface: eth0, vrid: 51, priority: 150, advert_interval: 1.0, master_down: 3.609, addresses: [192.0.2.10], held: [], networks: [192.0.2.0/24], joined: true, multicast_in: 0, multicast_out: 0, runs: 9}]}
      keepalived_log: {source: journal, reaches: 600.0, routers: []}
expect:
  status: critical
  findings:
    - id: vrrp-no-master
      severity: critical
      summary: "192.0.2.10 (VRRP 51) is neither on this host nor on gw-1"
      cause: until keepalived is started
    - {id: vrrp-daemon-gone, severity: info}
