about: of 600 clients that waited 2 s ago, 588 still do; the server accepts 6 a second, and the oldest has waited 61 s
readings:
  - text: |
      in 4026532414 100.00
      600 4096 0.0.0.0:80 0.0.0.0:* ino:6 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d49)
    uptime: 100.0
  - text: |
      in 4026532414 102.01
      600 4096 0.0.0.0:80 0.0.0.0:* ino:6 sk:2 <-> skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d49)
      waits 80 600 2.00 600 588 61000
    uptime: 102.0
facts:
  listeners.0.wait: 63.0
  listeners.0.accepted_per_second: 6.0
  listeners.0.dropped_per_second: 0.0
