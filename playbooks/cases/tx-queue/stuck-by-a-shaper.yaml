about: A shaper of 8 bit/s holds 1485 packets, and the sockets that sent them and are closed; one cause, one symptom.
recording: recordings/stuck.yaml
facts:
  tcp_ext: {}
expect:
  status: critical
  findings:
    - id: tx-queue-stuck
      severity: critical
      scope: {device: v0, queue: root}
      evidence: {packets_sent: 0, kernel_known_to_miss_wakeups: false}
      summary: "queue root (tbf)"
      cause: shaper is not releasing any packets
      offers:
        - {action: qdisc.reset, with: {device: v0, how: default}}
    - id: sockets-held-by-kernel
      severity: warning
      evidence: {in_tables: 0, used: 1485, sockets_held: 1485, detached_with_a_descriptor: 0}
      explained_by: tx-queue-stuck
      summary: 1485 of 1485 sockets belong to no process
