about: The log is that of the machine below, which has a report of its own.
facts:
  addresses: {}
  units: {}
  netns:
    namespaces:
      '1': {id: '1', label: host, host: true}
  kernel_tables: {seconds: 3.0, machine: false}
  kernel_log:
    source: dmesg
    covers_seconds: 90000.0
    events:
    - {kind: oom-kill, count: 3, last_seconds_ago: 45.0, first_seconds_ago: 45.0, text: the line, subject: java}
    - {kind: conntrack-full, count: 3, last_seconds_ago: 60.0, first_seconds_ago: 60.0, text: the line, table: nf_conntrack}
    - {kind: own-address, count: 3, last_seconds_ago: 5.0, first_seconds_ago: 5.0, text: the line, device: eth3}
  clock: {clocksource: tsc}
expect: {status: ok}
