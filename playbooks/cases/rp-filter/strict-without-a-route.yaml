about: There is no route to the source. Loose mode would drop the packets too, so it is not offered.
recording: recordings/strict-unroutable.yaml
expect:
  status: warning
  findings: [{id: rp-filter-drops, offers: []}]
