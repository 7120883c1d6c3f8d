text: |
  Asked=billing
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
facts: {units.billing.was_stopped: true, units.billing.switched_off: disabled}
