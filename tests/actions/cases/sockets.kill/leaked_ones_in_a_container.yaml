with: {netns: "4026532414", state: close-wait, port: 9000}
card: |
  close the CLOSE_WAIT connections on port 9000 of shop
  Resets the connections that their clients have closed.
  - Change: close all TCP connections in state close-wait on local port 9000 in shop (net:[4026532414])
  - Does: Lists the connections in /run/netdiag.killed, and closes them with ss -K.
  - Runs: nsenter -t 4711 -n ss -K -t state close-wait 'sport = :9000'
  - Risk: high
  - Impact: any unsent data on them is lost
  - Does not fix: the leak: the process keeps the file descriptors and the memory of unread data until it closes them
  - Result: CLOSE_WAIT connections on port 9000 of shop closed
  There is no undo.
plan:
  inverse: []
