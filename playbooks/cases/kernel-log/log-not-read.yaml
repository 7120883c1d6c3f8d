about: The login may not read the log.
facts:
  addresses: {}
  units: {}
  netns:
    namespaces:
      '1': {id: '1', label: host, host: true}
  kernel_tables: {seconds: 3.0, machine: true}
  kernel_log: {unknown: 'dmesg: Operation not permitted'}
  clock: {clocksource: tsc}
expect:
  status: unknown
  unknown: [kernel_log]
  undecided: [table-was-full, listener-was-flooded, network-loop, address-used-twice, clocksource-slow, tasks-hung, nfs-server-silent,
    processes-killed, impossible-sources]
