with: {netns: host, service: "10.9.0.1:6379/tcp", real_server: "10.0.2.5:80"}
facts:
  ipvs_servers:
    servers:
      host -t 10.9.0.1:6379 10.0.2.5:80:
        {use: unreachable, count: 0, options: -i -w 1 --tun-type gue --tun-port 6080 --tun-remcsum -x 50 -y 10}
plan:
  inverse:
  - [ipvsadm, -a, -t, "10.9.0.1:6379", -r, "10.0.2.5:80",
     -i, -w, "1", --tun-type, gue, --tun-port, "6080", --tun-remcsum, -x, "50", -y, "10"]
  - [ipvsadm, -e, -t, "10.9.0.1:6379", -r, "10.0.2.5:80",
     -i, -w, "1", --tun-type, gue, --tun-port, "6080", --tun-remcsum, -x, "50", -y, "10"]
card: |
  remove 10.0.2.5:80 from 10.9.0.1:6379
  IPVS stops sending new clients to 10.0.2.5:80.
  - Change: 10.0.2.5:80 of 10.9.0.1:6379/tcp is removed
  - Does: Stops if the server is in use, or the service needs it.
  - Does: Sets its weight to 0, so it gets no new clients.
  - Does: Deletes it from the IPVS table.
  - Does: Rolls back if the service stops answering.
  - Runs: # Stops if the server is in use, or the service needs it.
  - Runs: ipvsadm -e -t 10.9.0.1:6379 -r 10.0.2.5:80 -i -w 0 --tun-type gue --tun-port 6080 --tun-remcsum -x 50 -y 10
  - Runs: ipvsadm -d -t 10.9.0.1:6379 -r 10.0.2.5:80
  - Runs: # Rolls back if the service stops answering.
  - Why: The server is dead (its address is unreachable).
  - Risk: medium
  - Impact: if the server recovers, it gets no clients until it is added again
  - To keep it: If the table is loaded from a file at boot, save it again.
  - Result: 10.0.2.5:80 removed from 10.9.0.1:6379
  Undo: add 10.0.2.5:80 to 10.9.0.1:6379 again
  New clients are sent there as before.
  - Change: 10.0.2.5:80 of 10.9.0.1:6379/tcp is put back and gets new connections again (weight 1)
  - Risk: medium
  - Impact: clients cannot connect if the server is down
  - Does not fix: the reason for taking it out of service
  - Result: 10.0.2.5:80 back in 10.9.0.1:6379
