with:
  netns: host
  service: 10.9.0.1:6379/tcp
  real_server: 10.0.2.10:80
plan:
  takes: 45
card: |
  remove 10.0.2.10:80 from 10.9.0.1:6379
  IPVS stops sending new connections to 10.0.2.10:80.
  - Change: 10.0.2.10:80 of 10.9.0.1:6379/tcp gets no new connections, and is removed once it has no active one
  - Does: Sets the weight of 10.0.2.10:80 to 0, so it gets no new connections.
  - Does: Waits up to 45 seconds for its connections to end, and rolls back if they do not.
  - Does: Deletes it from the IPVS table.
  - Runs: ipvsadm -e -t 10.9.0.1:6379 -r 10.0.2.10:80 -m -w 0
  - Runs: # Waits up to 45 seconds for its connections to end, and rolls back if they do not.
  - Runs: ipvsadm -d -t 10.9.0.1:6379 -r 10.0.2.10:80
  - Risk: medium
  - Impact: connections to the other servers are not affected; runs only if the server is unchanged for 60 seconds
  - To keep it: a saved table that is loaded at boot brings the server back. Save the table again, if it is loaded from a file at boot.
  - Result: 10.0.2.10:80 removed from 10.9.0.1:6379
  Undo: add 10.0.2.10:80 to 10.9.0.1:6379 again
  New clients are sent there as before.
  - Change: 10.0.2.10:80 of 10.9.0.1:6379/tcp is put back and gets new connections again (weight 1)
  - Risk: medium
  - Impact: they cannot connect if it is still down
  - Does not fix: the reason why the server was stale
  - Result: 10.0.2.10:80 back in 10.9.0.1:6379
