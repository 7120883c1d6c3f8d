# Both hardware queues are emptied. The settings are unchanged afterwards, but the packets are lost: there is no rollback.
with: {netns: host, device: eth0, how: flush}
facts:
  qdisc:
    default_kind: pfifo_fast
    queues:
      - &first {netns: "4026531840", netns_label: host, host: true, device: eth0, kind: pfifo_fast, handle: "0:", parent: ":1",
          spec: "", qlen: 7, qlen_before: 7, backlog: 700b, limit: 0, packets: 0, drops: 0, overlimits: 0, requeues: 0,
          drops_ever: 0, driver: hv_netvsc, carrier: true}
      - {<<: *first, parent: ":2", qlen: 993}
card: |
  flush the transmit queues of eth0
  Frees the sockets that the queued packets are holding.
  - Change: empty the transmit queues of eth0 on the host
  - Does: Changes the txqueuelen of eth0 and restores it, which empties its queues before Linux 7.1.
  - Does: If the backlog remains, empties the qdiscs with tc and keeps their settings.
  - Runs: ip link set dev eth0 txqueuelen 1001
  - Runs: ip link set dev eth0 txqueuelen 1000
  - Runs: # If the backlog remains:
  - Runs: tc qdisc replace dev eth0 root pfifo
  - Runs: tc qdisc del dev eth0 root
  - Risk: medium
  - Impact: the queued packets are dropped (1,000 at the time of the check); eth0 stays up; connections over eth0 may stall briefly, including netdiag's own
  - Does not fix: the cause of the stall: packets may pile up again until the driver is reset
  - Result: transmit queues of eth0 flushed
  There is no undo.
plan:
  inverse: []
