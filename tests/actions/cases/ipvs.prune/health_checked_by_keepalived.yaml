with: {netns: host, service: "10.9.0.1:6379/tcp", real_server: "10.0.3.2:80"}
owner: keepalived
facts:
  ipvs_servers:
    servers:
      host -t 10.9.0.1:6379 10.0.3.2:80:
        {use: refusing, count: 0, options: -m -w 1}
card: |
  remove 10.0.3.2:80 from 10.9.0.1:6379
  IPVS stops sending new clients to 10.0.3.2:80.
  - Change: 10.0.3.2:80 of 10.9.0.1:6379/tcp is removed
  - Does: Stops if the server is in use, or the service needs it.
  - Does: Sets its weight to 0, so it gets no new clients.
  - Does: Deletes it from the IPVS table.
  - Does: Rolls back if the service stops answering.
  - Does: Watches for 31 s, and fails if keepalived puts it back.
  - Runs: # Stops if the server is in use, or the service needs it.
  - Runs: ipvsadm -e -t 10.9.0.1:6379 -r 10.0.3.2:80 -m -w 0
  - Runs: ipvsadm -d -t 10.9.0.1:6379 -r 10.0.3.2:80
  - Runs: # Rolls back if the service stops answering.
  - Runs: # Watches for 31 s, and fails if keepalived puts it back.
  - Why: The server is dead (its port is closed).
  - Risk: medium
  - Impact: if the server recovers, it gets no clients until it is added again; keepalived puts it back on restart, or when its health check recovers
  - To keep it: Delete the real_server block at /etc/lvs.conf:9, and reload keepalived.
  - Result: 10.0.3.2:80 removed from 10.9.0.1:6379
  Undo: add 10.0.3.2:80 to 10.9.0.1:6379 again
  New clients are sent there as before.
  - Change: 10.0.3.2:80 of 10.9.0.1:6379/tcp is put back and gets new connections again (weight 1)
  - Risk: medium
  - Impact: clients cannot connect if the server is down
  - Does not fix: the reason for taking it out of service
  - Result: 10.0.3.2:80 back in 10.9.0.1:6379
plan: {takes: 31}
