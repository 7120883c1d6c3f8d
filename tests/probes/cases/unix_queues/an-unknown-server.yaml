about: a server whose backlog setting netdiag does not know
text: |
  queue 4026532332 5517884 16 1 17 17 /run/app.sock
  owner 5517884 3 worker
  server 3
facts:
  listeners.0.process: worker
  listeners.0.lowest: 17
  listeners.0.server.backlog: null
