about: A real UDP server that read one datagram, and a real process that leaks unix connections.
recording: recordings/stalled.yaml
expect:
  status: ok
  findings:
    - {id: process-stalled, scope: {process: udp-read}, summary: is not reading UDP 127.0.0.1}
