about: The same with a strict filter on the interface alone; loose there is enough.
recording: recordings/strict-interface.yaml
expect:
  status: warning
  findings:
    - id: rp-filter-drops
      severity: warning
      summary: "host: the strict reverse path filter is dropping 3.0 packets/s (rp_filter=1 on a0)"
      evidence: {dropped: 9, rp_filter_all: 0, strict_interfaces: [a0]}
      offers: [{action: sysctl.set, with: {key: net.ipv4.conf.a0.rp_filter, value: "2"}, say: "Loose mode still drops"}]
