with:
  netns: host
  service: 10.9.0.1:6379/tcp
  real_server: 10.0.2.2:80
owner: kube-proxy
facts:
  ipvs_servers:
    servers:
      host -t 10.9.0.1:6379 10.0.2.2:80:
        {use: refusing, count: 0, options: -m -w 1}
card: |
  remove 10.0.2.2:80 from 10.9.0.1:6379
  IPVS stops sending new clients to 10.0.2.2:80. Kubernetes was not consulted.
  - Change: 10.0.2.2:80 of 10.9.0.1:6379/tcp is removed
  - Does: Stops if the server is in use, or the service needs it.
  - Does: Sets its weight to 0, so it gets no new clients.
  - Does: Deletes it from the IPVS table.
  - Does: Rolls back if the service stops answering.
  - Does: Watches for 31 s, and fails if kube-proxy puts it back.
  - Does: Watches for another 31 s.
  - Runs: # Stops if the server is in use, or the service needs it.
  - Runs: ipvsadm -e -t 10.9.0.1:6379 -r 10.0.2.2:80 -m -w 0
  - Runs: ipvsadm -d -t 10.9.0.1:6379 -r 10.0.2.2:80
  - Runs: # Rolls back if the service stops answering.
  - Runs: # Watches for 31 s, and fails if kube-proxy puts it back.
  - Runs: # Watches for another 31 s.
  - Why: The server is dead (its port is closed).
  - Risk: medium
  - Impact: if the server recovers, it gets no clients until it is added again; kube-proxy puts it back if it is an endpoint; it may be a current Kubernetes endpoint
  - To keep it: Restart kube-proxy on this node if it is not syncing.
  - Result: 10.0.2.2:80 removed from 10.9.0.1:6379
  Undo: add 10.0.2.2:80 to 10.9.0.1:6379 again
  New clients are sent there as before.
  - Change: 10.0.2.2:80 of 10.9.0.1:6379/tcp is put back and gets new connections again (weight 1)
  - Risk: medium
  - Impact: clients cannot connect if the server is down
  - Does not fix: the reason for taking it out of service
  - Result: 10.0.2.2:80 back in 10.9.0.1:6379
without: {endpoints: no cluster is configured}
plan:
  risk: medium
