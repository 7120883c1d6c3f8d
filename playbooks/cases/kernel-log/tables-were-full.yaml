about: Two tables had no room some minutes ago, and one that nobody misses.
facts:
  addresses: {}
  units: {}
  netns:
    namespaces:
      '1': {id: '1', label: host, host: true}
  kernel_tables: {seconds: 3.0, machine: true}
  kernel_log:
    source: dmesg
    covers_seconds: 90000.0
    events:
    - {kind: conntrack-full, count: 3, last_seconds_ago: 60.0, first_seconds_ago: 60.0, text: the line, table: nf_conntrack}
    - {kind: neighbour-overflow, count: 3, last_seconds_ago: 90.0, first_seconds_ago: 90.0, text: the line, table: arp_cache}
    - {kind: tw-overflow, count: 3, last_seconds_ago: 100.0, first_seconds_ago: 100.0, text: the line}
  clock: {clocksource: tsc}
expect:
  status: warning
  findings:
  - id: table-was-full
    severity: warning
    scope: {table: nf_conntrack}
    summary: "the conntrack table was full 60.0 s ago (3 kernel log messages)"
  - id: table-was-full
    scope: {table: arp_cache}
  - id: table-was-full
    severity: info
    scope: {table: tw-overflow}
