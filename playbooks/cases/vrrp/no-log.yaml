about: The log is not found; what needs none is still told.
recording: recordings/pair-in-namespaces.yaml
facts:
  keepalived_log: {unknown: no log of keepalived}
expect:
  status: unknown
  unknown: [keepalived_log]
  undecided: [vrrp-split-brain, vrrp-starved, vrrp-flapping, vrrp-moved, vrrp-moved-earlier, vrrp-adverts-late]
