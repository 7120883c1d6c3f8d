about: Packets with an internal source address arrive on the uplink. Loose mode would let them in, so it is not offered.
recording: recordings/spoofed.yaml
expect:
  status: warning
  findings: [{id: rp-filter-drops, offers: []}]
