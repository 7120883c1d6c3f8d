about: The kernel did not trust the CPU's clock.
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
    - {kind: clock-unstable, count: 3, last_seconds_ago: 80000.0, first_seconds_ago: 80000.0, text: the line, subject: tsc}
  clock: {clocksource: hpet}
expect:
  status: warning
  findings:
  - id: clocksource-slow
    scope: {clocksource: hpet}
    evidence: {given_up: tsc}
