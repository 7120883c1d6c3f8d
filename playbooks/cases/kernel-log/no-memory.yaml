about: A server was killed.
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
    - {kind: oom-kill, count: 3, last_seconds_ago: 45.0, first_seconds_ago: 45.0, text: the line, subject: java}
  clock: {clocksource: tsc}
expect:
  status: warning
  findings:
  - {id: processes-killed, summary: "the OOM killer terminated java 45.0 s ago"}
