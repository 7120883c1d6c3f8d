with: {netns: host, service: "10.9.0.1:6379/tcp", real_server: "10.0.2.2:80"}
facts:
  ipvs_servers:
    servers:
      host -t 10.9.0.1:6379 10.0.2.2:80:
        {use: served, count: 20, options: -m -w 1 -x 900}
plan:
  steps:
  - [ipvsadm, -e, -t, "10.9.0.1:6379", -r, "10.0.2.2:80", -m, -w, "0", -x, "900"]
card: |
  drain 10.0.2.2:80 (weight 1 → 0)
  IPVS stops sending new clients to 10.0.2.2:80.
  - Change: 10.0.2.2:80 of 10.9.0.1:6379/tcp is drained (weight 0)
  - Does: Sets its weight to 0, so it gets no new clients.
  - Runs: ipvsadm -e -t 10.9.0.1:6379 -r 10.0.2.2:80 -m -w 0 -x 900
  - Risk: medium
  - Impact: the server is in use (20 recently completed connections), so it is only drained
  - Does not fix: its current clients stay on it; prune it again once they have gone
  - To keep it: If the table is loaded from a file at boot, save it again.
  - Result: 10.0.2.2:80 weight 1 → 0
  Undo: undrain 10.0.2.2:80 (weight 0 → 1)
  New clients are sent there as before.
  - Change: 10.0.2.2:80 of 10.9.0.1:6379/tcp gets new connections again (weight 1)
  - Risk: medium
  - Impact: clients cannot connect if the server is down
  - Does not fix: the reason for the prune
  - Result: 10.0.2.2:80 weight 0 → 1
