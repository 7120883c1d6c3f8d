about: the 32-bit drop counter of a socket wrapped around between the samples, so its rate is unknown, not negative
readings:
  - text: |
      in 4026532414 100.00
      0 128 0.0.0.0:80 0.0.0.0:* ino:6 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d4294967290)
    uptime: 100.0
  - text: |
      in 4026532414 102.00
      0 128 0.0.0.0:80 0.0.0.0:* ino:6 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d12)
    uptime: 102.0
facts:
  listeners.0.drops: 12
  listeners.0.dropped_per_second: null
