with: {netns: host, service: "10.9.0.1:6379/tcp", real_server: "10.0.3.3:80"}
owner: keepalived
facts:
  ipvs_servers:
    servers:
      host -t 10.9.0.1:6379 10.0.3.3:80:
        {use: refusing, count: 0, options: -m -w 1}
card: |
  drain 10.0.3.3:80 (weight 1 → 0)
  IPVS stops sending new clients to 10.0.3.3:80.
  - Change: 10.0.3.3:80 of 10.9.0.1:6379/tcp is drained (weight 0)
  - Does: Stops if the service needs this server.
  - Does: Sets its weight to 0, so it gets no new clients.
  - Does: Rolls back if the service stops answering.
  - Does: Watches for 31 s, and fails if keepalived puts it back.
  - Runs: # Stops if the service needs this server.
  - Runs: ipvsadm -e -t 10.9.0.1:6379 -r 10.0.3.3:80 -m -w 0
  - Runs: # Rolls back if the service stops answering.
  - Runs: # Watches for 31 s, and fails if keepalived puts it back.
  - Risk: medium
  - Impact: the server is dead (its port is closed), but is only drained (inhibit_on_failure); keepalived puts it back on restart, or when its health check recovers
  - To keep it: Delete the real_server block at /etc/lvs.conf:9, and reload keepalived.
  - Result: 10.0.3.3:80 weight 1 → 0
  Undo: undrain 10.0.3.3:80 (weight 0 → 1)
  New clients are sent there as before.
  - Change: 10.0.3.3:80 of 10.9.0.1:6379/tcp gets new connections again (weight 1)
  - Risk: medium
  - Impact: clients cannot connect if the server is down
  - Does not fix: the reason for taking it out of service
  - Result: 10.0.3.3:80 weight 0 → 1
plan: {takes: 31}
