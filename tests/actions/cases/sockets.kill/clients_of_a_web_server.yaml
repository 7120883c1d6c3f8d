# Right before anything is cut, the host says whether an SSH server listens there by now.
with: {netns: host, state: established, port: 443}
card: |
  cut all connections on port 443
  Every client has to connect again.
  - Change: end all TCP connections in state established on local port 443 on the host
  - Does: Lists the connections in /run/netdiag.killed, and closes them with ss -K.
  - Risk: high
  - Impact: every open connection of that port drops
  - Does not fix: the reason why the connections had to go: clients may connect again at once
  There is no undo.
plan:
  inverse: []
