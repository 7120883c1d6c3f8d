about: The founding incident; one of four queues was stopped and never woken, and 1000 closed sockets wait in it.
facts:
  tcp_ext: {}
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  identity: {kernel: 4.19.25-coreos}
  kernel_log: {}
  links:
    links: [{name: eth0, physical: true, driver: hv_netvsc, value: {stop_queue: 41, wake_queue: 40}, delta: {stop_queue: 0, wake_queue: 0}}]
  sockstat: {namespaces: {"1": {used: 4500, used_grown: 30, listed: 300, adrift: 4200, adrift_before: 4170, counted: true}}}
  socket_fds: {processes: [{netns: "1", detached: 3}]}
  qdisc:
    seconds: 3.0
    queues:
      - {netns: "1", netns_label: host, host: true, device: eth0, kind: pfifo_fast, handle: "0:", parent: ":3", qlen: 1000, qlen_before: 970, drops: 3, driver: hv_netvsc, carrier: true}
      - {netns: "1", netns_label: host, host: true, device: eth0, kind: pfifo_fast, handle: "0:", parent: ":1", qlen: 0, packets: 900, driver: hv_netvsc, carrier: true}
expect:
  status: critical
  findings:
    - id: tx-queue-stuck
      severity: critical
      scope: {netns: "1", device: eth0, queue: ":3"}
      evidence: {packets_waiting: 1000, sockets_adrift: 4200, driver: hv_netvsc, queues_stopped_by_driver: 1, kernel_known_to_miss_wakeups: true}
      cause: The driver stopped this queue
      offers:
        - {action: qdisc.reset, with: {netns: "1", device: eth0, how: flush}}
    - {id: sockets-held-by-kernel, severity: critical, evidence: {sockets_held: 4167}, explained_by: tx-queue-stuck}
    - {id: driver-queue-stopped, severity: warning, evidence: {stopped_not_woken: 1}, explained_by: tx-queue-stuck}
