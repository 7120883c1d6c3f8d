# What systemd 257 shows for services that ended in different ways.
exit-143-on-stop:
  was_stopped: true
  properties: Type=simple Result=exit-code ExecMainStartTimestampMonotonic=2315962976 ExecMainExitTimestampMonotonic=2319346256 ExecMainCode=1 ExecMainStatus=143 LoadState=loaded ActiveState=failed UnitFileState=enabled ActiveExitTimestampMonotonic=2319343897
exit-1-on-stop:
  was_stopped: true
  properties: Type=simple Result=exit-code ExecMainStartTimestampMonotonic=2315985605 ExecMainExitTimestampMonotonic=2319841901 ExecMainCode=1 ExecMainStatus=1 LoadState=loaded ActiveState=failed UnitFileState=disabled ActiveExitTimestampMonotonic=2319839618
killed-after-stop-timeout:
  was_stopped: true
  properties: Type=simple Result=timeout ExecMainStartTimestampMonotonic=2316009305 ExecMainExitTimestampMonotonic=2321044729 ExecMainCode=2 ExecMainStatus=9 LoadState=loaded ActiveState=failed UnitFileState=enabled ActiveExitTimestampMonotonic=2319889315
exit-143-on-kill:
  was_stopped: true
  properties: Type=simple Result=exit-code ExecMainStartTimestampMonotonic=2316052408 ExecMainExitTimestampMonotonic=2321086908 ExecMainCode=1 ExecMainStatus=143 LoadState=loaded ActiveState=failed UnitFileState=enabled ActiveExitTimestampMonotonic=2321087529
crash:
  was_stopped: false
  properties: Type=simple Result=signal ExecMainStartTimestampMonotonic=2316065330 ExecMainExitTimestampMonotonic=2321130036 ExecMainCode=2 ExecMainStatus=9 LoadState=loaded ActiveState=failed UnitFileState=enabled ActiveExitTimestampMonotonic=2321131220
crash-with-stop-command:
  was_stopped: false
  properties: Type=simple Result=exit-code ExecMainStartTimestampMonotonic=2316092352 ExecMainExitTimestampMonotonic=2317137766 ExecMainCode=1 ExecMainStatus=1 LoadState=loaded ActiveState=failed UnitFileState=enabled ActiveExitTimestampMonotonic=2317140574
exit-at-once:
  was_stopped: false
  properties: Type=simple Result=exit-code ExecMainStartTimestampMonotonic=2316133205 ExecMainExitTimestampMonotonic=2316181018 ExecMainCode=1 ExecMainStatus=1 LoadState=loaded ActiveState=failed UnitFileState=enabled ActiveExitTimestampMonotonic=2316181245
start-timeout:
  was_stopped: false
  properties: Type=notify Result=timeout ExecMainStartTimestampMonotonic=2316209440 ExecMainExitTimestampMonotonic=2317287661 ExecMainCode=1 ExecMainStatus=143 LoadState=loaded ActiveState=failed UnitFileState=enabled ActiveExitTimestampMonotonic=0
failed-start-post:
  was_stopped: false
  properties: Type=simple Result=exit-code ExecMainStartTimestampMonotonic=2316196877 ExecMainExitTimestampMonotonic=2317292770 ExecMainCode=1 ExecMainStatus=143 LoadState=loaded ActiveState=failed UnitFileState=enabled ActiveExitTimestampMonotonic=0
watchdog:
  was_stopped: false
  properties: Type=simple Result=watchdog ExecMainStartTimestampMonotonic=2316237504 ExecMainExitTimestampMonotonic=2317312816 ExecMainCode=1 ExecMainStatus=143 LoadState=loaded ActiveState=failed UnitFileState=enabled ActiveExitTimestampMonotonic=2317303598
fatal-error-after-notifying:
  was_stopped: false
  properties: Type=notify Result=exit-code ExecMainStartTimestampMonotonic=2316205559 ExecMainExitTimestampMonotonic=2318339438 ExecMainCode=1 ExecMainStatus=1 LoadState=loaded ActiveState=failed UnitFileState=enabled ActiveExitTimestampMonotonic=2317332612
