about: The backup of a starved master took over twice within a minute.
text: |
  now 1795273350 +0000
  -- 0 journal
  1795273277.25 gw-2 Keepalived_vrrp[25]: (VI_1) Entering BACKUP STATE (init)
  1795273315.25 gw-2 Keepalived_vrrp[25]: (VI_1) Receive advertisement timeout
  1795273315.25 gw-2 Keepalived_vrrp[25]: (VI_1) Entering MASTER STATE
  1795273317.25 gw-2 Keepalived_vrrp[25]: (VI_1) Master received advert from 10.9.9.1 with higher priority 150, ours 100
  1795273317.25 gw-2 Keepalived_vrrp[25]: (VI_1) Entering BACKUP STATE
  1795273325.25 gw-2 Keepalived_vrrp[25]: (VI_1) Receive advertisement timeout
  1795273325.25 gw-2 Keepalived_vrrp[25]: (VI_1) Entering MASTER STATE
  1795273326.25 gw-2 Keepalived_vrrp[25]: (VI_1) Master received advert from 10.9.9.1 with higher priority 150, ours 100
  1795273326.25 gw-2 Keepalived_vrrp[25]: (VI_1) Entering BACKUP STATE
seen:
  keepalived:
    running: true
    seconds: 3.0
    steal: 0.0
    cpu_pressure: 0.0
    instances:
      - {name: VI_1, netns: "1", netns_label: host, pid: 25, container: "", unit: keepalived.service, interface: eth0,
        vrid: 51, priority: 100, advert_interval: 1.0, master_down: 3.609, preempt: true, addresses: [10.9.9.100],
        held: [], passing: [], networks: [10.9.9.0/24], peers: [], tracked: [], joined: true, multicast_in: 3,
        multicast_out: 0, adverts_dropped: 0, runs: 9, waited: 0.0, stopped: false, throttled: 0, start_time: 2500,
        policy: other, realtime_priority: 0, waited_since_start: 0.01, slices_since_start: 900}
facts:
  source: journal
  routers.0.unit: keepalived.service
  routers.0.state: BACKUP
  routers.0.moves: 4
  routers.0.late: 2
  routers.0.cause: adverts
  routers.0.rivals: [10.9.9.1]
