text: |
  Type=notify
  Result=exit-code
  NRestarts=5
  ExecMainCode=1
  ExecMainStatus=203
  Id=systemd-resolved.service
  LoadState=loaded
  ActiveState=failed
  SubState=failed
  UnitFileState=enabled
  StateChangeTimestampMonotonic=4000000

  Id=auditd.service
  LoadState=not-found
  ActiveState=inactive
  SubState=dead
  UnitFiles=nginx.service systemd-resolved.service
facts:
  unloaded: [nginx.service]
  started_at_boot: [systemd-resolved.service]
  units.0.name: systemd-resolved.service
  units.0.state: failed
  units.0.last_exit: status 203
  units.0.restarts: 5
