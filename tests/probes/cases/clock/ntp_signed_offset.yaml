about: Recent versions of ntpq print a plus sign before a positive offset.
text: |
  clocksource tsc
  daemon ntp
       remote           refid      st t when poll reach   delay   offset  jitter
  ==============================================================================
  +10.20.30.40     192.231.203.132  3 u  638 1024  377    0.242   +2.461   1.886
  *2001:388:608c:8 .GPS.            1 u  371 1024  377   29.323   +1.939   1.312
facts:
  daemon: ntp
  synchronized: true
  offset: -0.001939
  stratum: 1
  source: 2001:388:608c:8
