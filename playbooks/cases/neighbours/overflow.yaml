about: 'A scan of a large subnet: the table refuses entries.'
facts:
  units: {}
  netns:
    namespaces:
      '1': {id: '1', label: host, host: true}
      '2': {id: '2', label: shop}
  sysctl_net:
    namespaces:
      '1': {net.core.somaxconn: '4096', net.ipv4.neigh.default.gc_thresh1: '128', net.ipv4.neigh.default.gc_thresh2: '512',
        net.ipv4.neigh.default.gc_thresh3: '1024', net.ipv6.neigh.default.gc_thresh1: '128', net.ipv6.neigh.default.gc_thresh2: '512',
        net.ipv6.neigh.default.gc_thresh3: '1024'}
  kernel_tables:
    machine: true
    seconds: 4.0
    conntrack: {}
    neighbours:
      arp: {entries: 1024, entries_before: 1024, value: {table_fulls: 60, unresolved_discards: 0}, delta: {table_fulls: 60,
          unresolved_discards: 0}, rate: {table_fulls: 15.0, unresolved_discards: 0.0}}
      ndisc: {entries: 20, entries_before: 20, value: {table_fulls: 0, unresolved_discards: 0}, delta: {table_fulls: 0,
          unresolved_discards: 0}, rate: {table_fulls: 0.0, unresolved_discards: 0.0}}
    cpus: [{cpu: 0, processed: 1000}]
    mem_available: 8000000000
expect:
  status: critical
  findings:
  - {id: neighbour-table-overflow, scope: {family: ipv4}, summary: "the ipv4 neighbor table is full: 1024 of 1024 entries in use, 60 overflows during the check", offers: [{action: sysctl.set, with: {netns: '1', key: net.ipv4.neigh.default.gc_thresh3,
          value: '4096'}}, {action: sysctl.set, with: {netns: '1', key: net.ipv4.neigh.default.gc_thresh2, value: '2048'}}]}
  - {id: neighbour-table-near-full, explained_by: neighbour-table-overflow}
