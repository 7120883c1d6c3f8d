with: {netns: host, device: eth0, how: flush}
facts:
  identity: {kernel: 7.1.3}
  qdisc:
    queues:
      - {netns: "4026531840", netns_label: host, host: true, device: eth0, kind: cake, handle: "8001:", parent: root,
         spec: bandwidth 1Mbit, qlen: 900, qlen_before: 900, backlog: 90Kb, limit: 0, packets: 0, drops: 0, overlimits: 0,
         requeues: 0, drops_ever: 0, driver: virtio_net, carrier: true}
refused: netdiag cannot empty cake on this kernel
