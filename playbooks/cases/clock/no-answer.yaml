about: The daemon does not answer.
readings:
  clock:
  - text: |
      clocksource tsc
      daemon chrony
      506 Cannot talk to daemon
    uptime: 9.0
expect:
  status: unknown
  unknown:
  - clock
  undecided:
  - clock-skewed
  - clock-unsynchronized
  - clock-differs
  measures: [{id: clock-offset, absent: true}]
