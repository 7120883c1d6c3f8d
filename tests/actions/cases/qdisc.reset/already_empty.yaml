with: {netns: host, device: eth0, how: flush}
facts:
  qdisc:
    queues:
      - {netns: "4026531840", netns_label: host, host: true, device: eth0, kind: fq_codel, handle: "0:", parent: root,
         spec: "", qlen: 0, qlen_before: 0, backlog: 0b, limit: 10240, packets: 90, drops: 0, overlimits: 0, requeues: 0,
         drops_ever: 0, driver: virtio_net, carrier: true}
refused: the transmit queues of eth0 are already empty
