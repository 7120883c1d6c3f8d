about: Two machines have one address.
facts:
  addresses: {failed: [{netns: '1', netns_label: host, interface: eth0, address: 'fd00::1'}]}
  units: {}
  netns:
    namespaces:
      '1': {id: '1', label: host, host: true}
  kernel_tables: {seconds: 3.0, machine: true}
  kernel_log:
    source: dmesg
    covers_seconds: 90000.0
    events:
    - {kind: duplicate-address, count: 3, last_seconds_ago: 500.0, first_seconds_ago: 500.0, text: the line, device: eth0,
      subject: 'fd00::1'}
  clock: {clocksource: tsc}
expect:
  status: warning
  findings:
  - id: address-used-twice
    scope: {interface: eth0, address: 'fd00::1'}
