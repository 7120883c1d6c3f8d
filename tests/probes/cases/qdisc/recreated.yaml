about: a qdisc was recreated with the same handle between the samples; its counters restart, and no increase is negative
readings:
  - uptime: 100.0
    text: |
      in 4026531840
      qdisc tbf 1: dev eth1 root refcnt 3 rate 1Mbit burst 32Kb lat 50ms
       Sent 153000 bytes 1500 pkt (dropped 390, overlimits 960 requeues 7)
       backlog 0b 0p requeues 7
  - uptime: 103.0
    text: |
      in 4026531840
      qdisc tbf 1: dev eth1 root refcnt 3 rate 1Mbit burst 32Kb lat 50ms
       Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0)
       backlog 0b 0p requeues 0
facts:
  queues.0.packets: 0
  queues.0.drops: 0
  queues.0.overlimits: 0
  queues.0.requeues: 0
