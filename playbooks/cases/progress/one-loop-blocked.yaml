about: One event loop never reads its connections, while the others work.
facts:
  left_open:
    stalled:
      - {netns: "1", netns_label: host, seconds: 5.1, stalled_seconds: 90.0, age: 900, sockets: 12,
         pid: 9, process: shop, unit: shop.service, inode: 5, certain: true, kind: tcp-accepted, address: "*:80", waiting: 9, never_read: 12, serving: true}
expect:
  status: warning
  findings:
    - id: process-stalled
      severity: warning
      summary: is not reading 12 connections on *:80
