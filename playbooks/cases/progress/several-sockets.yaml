about: A program that has stopped on two sockets is one fault.
facts:
  left_open:
    stalled:
      - {netns: "1", netns_label: host, seconds: 5.1, stalled_seconds: 90.0, age: 900, sockets: 1,
         pid: 9, process: shop, unit: shop.service, inode: 5, certain: true, kind: tcp-listener, address: "*:80", waiting: 9}
      - {netns: "1", netns_label: host, seconds: 5.1, stalled_seconds: 90.0, age: 900, sockets: 1,
         pid: 9, process: shop, unit: shop.service, inode: 6, certain: true, kind: unix-datagram, address: /run/shop.sock, waiting: 9}
expect:
  status: critical
  findings:
    - id: process-stalled
      severity: critical
      cause: It accepted nothing on *:80 in 90 s
      offers: [{action: service.restart}]
