about: SYNs were dropped since the previous visit, but not at an accept queue.
facts:
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  sysctl_net: {}
  listen_queues: {}
  tcp_ext:
    namespaces:
      "1":
        value: {ListenOverflows: 0, ListenDrops: 300, PassiveOpens: 9000}
        delta: {ListenOverflows: 0, ListenDrops: 0, PassiveOpens: 0}
        rate: {ListenOverflows: 0, ListenDrops: 0, PassiveOpens: 0}
previous_visit_seconds_ago: 900
previous_facts:
  tcp_ext: {namespaces: {"1": {}}}
expect:
  status: warning
  findings:
    - {id: listen-drops, event: true, evidence: {count: 300}}
