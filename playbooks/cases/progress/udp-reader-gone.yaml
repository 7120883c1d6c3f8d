about: The read loop of a DNS proxy has ended.
facts:
  left_open:
    stalled:
      - {netns: "1", netns_label: host, seconds: 5.1, stalled_seconds: 90.0, age: 900, sockets: 1,
         pid: 9, process: shop, unit: shop.service, inode: 5, certain: true, kind: udp, address: "0.0.0.0:53", waiting: 212992, port: 53, overflowed: true}
expect:
  status: critical
  findings:
    - id: process-stalled
      severity: critical
      summary: has stopped reading UDP 0.0.0.0:53
      offers: [{action: service.restart}]
