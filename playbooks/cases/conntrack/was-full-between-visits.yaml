about: The table was full for a while. The few insertion races are no part of that.
facts:
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  sysctl_net: {namespaces: {"1": {net.netfilter.nf_conntrack_max: "4096"}}}
  kernel_tables:
    conntrack:
      "1":
        entries: 20
        entries_before: 20
        value: {drop: 507, early_drop: 0, insert_failed: 7}
        delta: {drop: 0, early_drop: 0, insert_failed: 0}
        rate: {drop: 0, early_drop: 0, insert_failed: 0}
previous_visit_seconds_ago: 900
previous_facts:
  kernel_tables:
    conntrack:
      "1":
        entries: 20
        entries_before: 20
        value: {drop: 0, early_drop: 0, insert_failed: 0}
        delta: {drop: 0, early_drop: 0, insert_failed: 0}
        rate: {drop: 0, early_drop: 0, insert_failed: 0}
expect:
  status: warning
  findings:
    - {id: conntrack-full, event: true, evidence: {count: 500}}
