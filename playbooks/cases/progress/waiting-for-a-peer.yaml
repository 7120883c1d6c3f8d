about: A server cannot write to its logger, which may be the cause.
facts:
  left_open:
    stalled:
      - {netns: "1", netns_label: host, seconds: 5.1, stalled_seconds: 90.0, age: 900, sockets: 1,
         pid: 9, process: shop, unit: shop.service, inode: 5, certain: true, kind: tcp-listener, address: "*:80", waiting: 9, obstacle: peer}
expect:
  status: warning
  findings:
    - id: process-stalled
      severity: warning
      cause: the peer is the cause
