about: fq_codel below a stalled htb class. The shaper is the cause and not the driver, so a flush would not help.
facts:
  tcp_ext: {}
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  identity: {kernel: 6.1.0}
  kernel_log: {}
  links: {links: [{name: eth0}]}
  sockstat: {namespaces: {"1": {used: 50, listed: 50, adrift: 0, adrift_before: 0, counted: true}}}
  socket_fds: {}
  qdisc:
    seconds: 3.0
    queues:
      - {netns: "1", netns_label: host, host: true, device: eth0, kind: fq_codel, handle: "5:", parent: "1:7", ancestors: [htb], qlen: 500, qlen_before: 490, carrier: true}
expect:
  status: critical
  findings:
    - {id: tx-queue-stuck, cause: shaper is not releasing any packets, offers: []}
