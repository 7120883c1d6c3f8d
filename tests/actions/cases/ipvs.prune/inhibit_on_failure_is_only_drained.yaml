with: {netns: host, service: "10.9.0.1:6379/tcp", real_server: "10.0.3.3:80"}
owner: keepalived
card: |
  drain 10.0.3.3:80 (weight 1 → 0)
  IPVS stops sending new connections to 10.0.3.3:80.
  - Change: 10.0.3.3:80 of 10.9.0.1:6379/tcp gets no new connections (weight 0)
  - Does: Sets the weight of 10.0.3.3:80 to 0, so it gets no new connections.
  - Does: Watches for 31 seconds, and fails if keepalived puts it back into service.
  - Runs: ipvsadm -e -t 10.9.0.1:6379 -r 10.0.3.3:80 -m -w 0
  - Runs: # Watches for 31 seconds, and fails if keepalived puts it back into service.
  - Risk: medium
  - Impact: connections to the other servers are not affected; runs only if the server is unchanged for 60 seconds
  - Does not fix: the server stays in the table with weight 0
  - To keep it: keepalived manages this server (/etc/lvs.conf:9) and puts it back on restart, and whenever its health check (/etc/lvs.conf:11) recovers. Delete the real_server block at /etc/lvs.conf:9, and reload keepalived.
  - Result: 10.0.3.3:80 weight 1 → 0
  Undo: undrain 10.0.3.3:80 (weight 0 → 1)
  New clients are sent there as before.
  - Change: 10.0.3.3:80 of 10.9.0.1:6379/tcp gets new connections again (weight 1)
  - Risk: medium
  - Impact: they cannot connect if it is still down
  - Does not fix: the reason why the server was stale
  - Result: 10.0.3.3:80 weight 0 → 1
plan: {takes: 31}
