about: Without root the configuration of keepalived cannot be read, and nothing can be told of its routers.
recording: recordings/pair-in-namespaces.yaml
root: false
facts:
  keepalived: {unknown: "the configuration of keepalived[812] was not found"}
  keepalived_log: {unknown: "no keepalived log was found"}
expect:
  status: unknown
  unknown: [keepalived, keepalived_log]
  undecided: [vrrp-split-brain, vrrp-starved, vrrp-flapping, vrrp-moved, vrrp-moved-earlier, vrrp-adverts-late, vrrp-sender-silent, vrrp-no-master, vrrp-daemon-gone]
