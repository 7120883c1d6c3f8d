with: {netns: host, device: eth1, how: default}
card: |
  remove the tbf shaper from eth1
  The interface is no longer rate-limited.
  - Change: remove the shaper of eth1 on the host: tbf rate 8bit burst 225b lat 3.94e+03s
  - Runs: tc qdisc del dev eth1 root
  - Risk: medium
  - Impact: the queued packets are dropped (588 at the time of the check)
  - Does not fix: whatever configured the shaper may add it again
  - Result: tbf shaper removed from eth1
  Undo: restore the tbf shaper on eth1
  The interface is rate-limited again.
  - Change: shape eth1 on the host again: tbf rate 8bit burst 225b lat 3.94e+03s
  - Risk: medium
  - Impact: packets are queued or dropped again
  - Does not fix: the exact latency and burst, which tc prints rounded; the packets that were lost
  - Result: tbf shaper restored on eth1
plan:
  steps: [[tc, qdisc, del, dev, eth1, root]]
  inverse: [[tc, qdisc, replace, dev, eth1, root, handle, "8003:", tbf, rate, 8bit, burst, 225b, lat, 3.94e+03s]]
