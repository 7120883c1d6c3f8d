with: {netns: "4026532414", device: eth0, how: default}
card: |
  remove the tbf shaper from eth0 in shop
  The interface is no longer rate-limited.
  - Change: remove the shaper of eth0 in shop (net:[4026532414]): tbf rate 8bit
  - Runs: nsenter -t 4711 -n tc qdisc del dev eth0 root
  - Risk: medium
  - Impact: the queued packets are dropped (0 at the time of the check)
  - Does not fix: whatever configured the shaper may add it again
  - Result: tbf shaper removed from eth0 in shop
  Undo: restore the tbf shaper on eth0 in shop
  The interface is rate-limited again.
  - Change: shape eth0 in shop (net:[4026532414]) again: tbf rate 8bit
  - Risk: medium
  - Impact: packets are queued or dropped again
  - Does not fix: the exact latency and burst, which tc prints rounded; the packets that were lost
  - Result: tbf shaper restored on eth0 in shop
plan:
  steps: [[nsenter, -t, "4711", -n, tc, qdisc, del, dev, eth0, root]]
  inverse: [[nsenter, -t, "4711", -n, tc, qdisc, replace, dev, eth0, root, handle, "8001:", tbf, rate, 8bit]]
