about: Senders may have refilled the queue after each read.
facts:
  left_open:
    stalled:
      - {netns: "1", netns_label: host, seconds: 5.1, stalled_seconds: 90.0, age: 900, sockets: 1,
         pid: 9, process: shop, unit: shop.service, inode: 5, certain: false, kind: unix-datagram, address: /dev/log, waiting: 9}
expect:
  status: warning
  findings:
    - id: process-stalled
      severity: warning
      summary: is behind in reading the unix socket /dev/log
