# Right before anything is cut, the host says whether an SSH server listens there by now.
with: {netns: host, state: established, port: 443}
card: |
  close all established connections on port 443
  Every client has to reconnect.
  - Change: close all TCP connections in state established on local port 443 on the host
  - Does: Lists the connections in /run/netdiag.killed, and closes them with ss -K.
  - Runs: ss -K -t state established 'sport = :443'
  - Risk: high
  - Impact: every open connection on that port is reset
  - Does not fix: the underlying cause; clients may reconnect immediately
  - Result: all established connections on port 443 closed
  There is no undo.
plan:
  inverse: []
