about: The backlog overflowed since the previous visit, while the packet counter wrapped around.
facts:
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  sysctl_net: {}
  kernel_tables:
    machine: true
    cpus: [{cpu: 0, value: {processed: 1000000, dropped: 900, squeezed: 0}}]
previous_visit_seconds_ago: 900
previous_facts:
  kernel_tables:
    machine: true
    cpus: [{cpu: 0, value: {processed: 4294000000, dropped: 100, squeezed: 0}}]
expect:
  status: warning
  findings:
    - {id: softnet-drops, event: true, evidence: {count: 800}}
