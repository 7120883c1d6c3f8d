about: Two switches are connected twice.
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
    - {kind: own-address, count: 3, last_seconds_ago: 5.0, first_seconds_ago: 5.0, text: the line, device: eth3}
  clock: {clocksource: tsc}
expect:
  status: warning
  findings:
  - id: network-loop
    scope: {interface: eth3}
