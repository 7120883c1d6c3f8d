about: A process waits for files that nobody serves.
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
    - {kind: task-hung, count: 3, last_seconds_ago: 30.0, first_seconds_ago: 30.0, text: the line, subject: 'nginx:4242'}
    - {kind: nfs-silent, count: 3, last_seconds_ago: 200.0, first_seconds_ago: 200.0, text: the line, subject: files.example}
  clock: {clocksource: tsc}
expect:
  status: critical
  findings:
  - id: nfs-server-silent
    severity: critical
    scope: {server: files.example}
  - id: tasks-hung
    explained_by: nfs-server-silent
    evidence:
      tasks: ['nginx:4242']
