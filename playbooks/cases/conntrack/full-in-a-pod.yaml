about: 'A pod''s own table is full: the limit is one value, the count each namespace''s.'
facts:
  units: {}
  netns:
    namespaces:
      '1': {id: '1', label: host, host: true}
      '2': {id: '2', label: shop}
  sysctl_net:
    namespaces:
      '1': {net.core.somaxconn: '4096', net.netfilter.nf_conntrack_max: '1000', net.netfilter.nf_conntrack_buckets: '1000'}
  kernel_tables:
    seconds: 4.0
    conntrack:
      '1': {entries: 300, entries_before: 300, value: {insert_failed: 0, drop: 0, early_drop: 0}, delta: {insert_failed: 0,
          drop: 0, early_drop: 0}, rate: {insert_failed: 0.0, drop: 0.0, early_drop: 0.0}}
      '2': {entries: 995, entries_before: 995, value: {insert_failed: 0, drop: 4, early_drop: 0}, delta: {insert_failed: 0,
          drop: 4, early_drop: 0}, rate: {insert_failed: 0.0, drop: 1.0, early_drop: 0.0}}
    neighbours: {}
    cpus: [{cpu: 0, processed: 1000}]
    mem_available: 8000000000
expect:
  status: critical
  findings:
  - {id: conntrack-full, scope: {netns: '2'}, summary: 'shop: 995', offers: [{action: sysctl.set, with: {netns: '1',
          key: net.netfilter.nf_conntrack_max, value: '2000'}, say: buys time}]}
  - {id: conntrack-near-full, explained_by: conntrack-full}
  measures:
    - {id: conntrack-entries-now, value: 300, limit: 1000}
    - {id: conntrack-entries, scope: {namespace: shop}, value: 995, limit: 1000}
    - {id: conntrack-entries, scope: {namespace: host}, value: 300, limit: 1000}
