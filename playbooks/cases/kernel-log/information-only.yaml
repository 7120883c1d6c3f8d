about: A listener was flooded this morning, and odd packets arrive.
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
    - {kind: martian, count: 3, last_seconds_ago: 4.0, first_seconds_ago: 4.0, text: the line, device: eth1}
    - {kind: syn-flood, count: 3, last_seconds_ago: 900.0, first_seconds_ago: 900.0, text: the line, port: '0.0.0.0:80',
      subject: Sending cookies}
  clock: {clocksource: tsc}
expect:
  status: ok
  findings:
  - id: listener-was-flooded
    severity: info
    scope: {port: '0.0.0.0:80'}
  - id: impossible-sources
    severity: info
    scope: {interface: eth1}
