about: The message is about the eth0 of a container.
facts:
  addresses: {failed: [{netns: '2', netns_label: shop, interface: eth0, address: 'fd00::1'}]}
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
  status: ok
