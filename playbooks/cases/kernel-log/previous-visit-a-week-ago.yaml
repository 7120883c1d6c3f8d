about: The search goes back one day at most, however long ago the previous visit was.
previous_visit_seconds_ago: 604800
facts:
  addresses: {}
  kernel_tables: {seconds: 3.0, machine: true}
  clock: {clocksource: tsc}
  kernel_log: {events: [{kind: conntrack-full, count: 3, last_seconds_ago: 90000.0, table: nf_conntrack}]}
expect: {status: ok}
