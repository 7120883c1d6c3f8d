text: |
  Id=billing.service
  SubState=failed
  Type=simple
  Result=exit-code
  ExecMainStartTimestampMonotonic=2315985605
  ExecMainExitTimestampMonotonic=2319841901
  ExecMainCode=1
  ExecMainStatus=1
  LoadState=loaded
  ActiveState=failed
  UnitFileState=disabled
  ActiveExitTimestampMonotonic=2319839618
  NRestarts=0
  StateChangeTimestampMonotonic=1000
facts: {units.0.was_stopped: true, units.0.switched_off: disabled}
