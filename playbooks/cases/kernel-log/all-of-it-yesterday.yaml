about: Every complaint is old, and the file server is back.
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
    - {kind: nfs-back, count: 3, last_seconds_ago: 79000.0, first_seconds_ago: 79000.0, text: the line, subject: files}
    - {kind: conntrack-full, count: 3, last_seconds_ago: 80000.0, first_seconds_ago: 80000.0, text: the line, subject: files}
    - {kind: neighbour-overflow, count: 3, last_seconds_ago: 80000.0, first_seconds_ago: 80000.0, text: the line, subject: files}
    - {kind: route-cache-full, count: 3, last_seconds_ago: 80000.0, first_seconds_ago: 80000.0, text: the line, subject: files}
    - {kind: own-address, count: 3, last_seconds_ago: 80000.0, first_seconds_ago: 80000.0, text: the line, subject: files}
    - {kind: duplicate-address, count: 3, last_seconds_ago: 80000.0, first_seconds_ago: 80000.0, text: the line, subject: files}
    - {kind: clock-unstable, count: 3, last_seconds_ago: 80000.0, first_seconds_ago: 80000.0, text: the line, subject: files}
    - {kind: task-hung, count: 3, last_seconds_ago: 80000.0, first_seconds_ago: 80000.0, text: the line, subject: files}
    - {kind: nfs-silent, count: 3, last_seconds_ago: 80000.0, first_seconds_ago: 80000.0, text: the line, subject: files}
    - {kind: oom-kill, count: 3, last_seconds_ago: 80000.0, first_seconds_ago: 80000.0, text: the line, subject: files}
    - {kind: martian, count: 3, last_seconds_ago: 80000.0, first_seconds_ago: 80000.0, text: the line, subject: files}
    - {kind: syn-flood, count: 3, last_seconds_ago: 90000.0, first_seconds_ago: 90000.0, text: the line}
  clock: {clocksource: tsc}
expect: {status: ok}
