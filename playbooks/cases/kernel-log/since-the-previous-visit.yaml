about: The log is searched back to the previous visit. The neighbour table overflowed before that visit.
previous_visit_seconds_ago: 900
facts:
  addresses: {}
  kernel_tables: {seconds: 3.0, machine: true}
  clock: {clocksource: tsc}
  kernel_log:
    events:
    - {kind: conntrack-full, count: 3, last_seconds_ago: 840.0, table: nf_conntrack}
    - {kind: oom-kill, count: 1, last_seconds_ago: 850.0, subject: java}
    - {kind: neighbour-overflow, count: 3, last_seconds_ago: 1000.0, table: arp_cache}
expect:
  status: warning
  findings:
  - {id: table-was-full, event: true, summary: "the conntrack table was full 840.0 s ago"}
  - {id: processes-killed, event: true}
