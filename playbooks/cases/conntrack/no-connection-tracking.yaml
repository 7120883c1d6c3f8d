about: 'A kernel that tracks nothing: known to be absent, and healthy.'
facts:
  units: {}
  netns:
    namespaces:
      '1': {id: '1', label: host, host: true}
      '2': {id: '2', label: shop}
  sysctl_net:
    namespaces:
      '1': {net.core.somaxconn: '4096'}
  kernel_tables:
    seconds: 4.0
    conntrack: {}
    neighbours: {}
    cpus: [{cpu: 0, processed: 1000}]
    mem_available: 8000000000
expect:
  status: ok
  measures:
    - {id: conntrack-entries-now, absent: true}
    - {id: conntrack-entries, absent: true}
