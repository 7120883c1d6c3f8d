about: a node with an eBPF dataplane, whose next hop has a field after its state
text: |
  forth 0 10.96.1.1 via 10.0.1.1 dev eth0 src 10.0.1.5 uid 0 \    cache
  neighbour 10.0.1.1 FAILED proto zebra
  dataplane Cilium 0
  asked 10.96.1.1 80 tcp - - 1 0
  name 10.96.1.1
facts: {dataplane: Cilium, bypasses_firewall: true, forth.neighbour: FAILED}
