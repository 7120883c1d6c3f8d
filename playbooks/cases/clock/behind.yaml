about: Half a second behind.
readings:
  clock:
  - text: |
      clocksource kvm-clock
      daemon chrony
      Reference ID    : C0000201 (192.0.2.1)
      Stratum         : 3
      Ref time (UTC)  : Sat Nov 21 16:04:18 2026
      System time     : 0.512000000 seconds slow of NTP time
      Last offset     : +0.000001000 seconds
      RMS offset      : 0.000020000 seconds
      Frequency       : 1.250 ppm slow
      Residual freq   : +0.000 ppm
      Skew            : 0.010 ppm
      Root delay      : 0.000300000 seconds
      Root dispersion : 0.000100000 seconds
      Update interval : 64.2 seconds
      Leap status     : Normal
    uptime: 9.0
expect:
  status: warning
  findings:
  - id: clock-skewed
    severity: warning
    evidence:
      offset_seconds: -0.512
    summary: 0.5 s behind C0000201
  measures: [{id: clock-offset, value: 512, limit: 100}]
