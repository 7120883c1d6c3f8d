with: {netns: host, service: "10.9.0.3:90/tcp", real_server: "10.0.2.4:80"}
facts:
  ipvs_servers:
    servers:
      host -t 10.9.0.3:90 10.0.2.4:80:
        {use: idle, count: 0, options: -m -w 0}
plan:
  title: remove 10.0.2.4:80 from 10.9.0.3:90
card: |
  remove 10.0.2.4:80 from 10.9.0.3:90
  IPVS stops sending new clients to 10.0.2.4:80.
  - Change: 10.0.2.4:80 of 10.9.0.3:90/tcp is removed
  - Does: Stops if the server is in use, or the service needs it.
  - Does: Deletes it from the IPVS table.
  - Does: Rolls back if the service stops answering.
  - Runs: # Stops if the server is in use, or the service needs it.
  - Runs: ipvsadm -d -t 10.9.0.3:90 -r 10.0.2.4:80
  - Runs: # Rolls back if the service stops answering.
  - Risk: medium
  - Impact: the server has no recent traffic
  - To keep it: If the table is loaded from a file at boot, save it again.
  - Result: 10.0.2.4:80 removed from 10.9.0.3:90
  Undo: add 10.0.2.4:80 to 10.9.0.3:90 again
  It gets no clients until its weight is raised.
  - Change: 10.0.2.4:80 of 10.9.0.3:90/tcp is put back, and gets no new connections (weight 0)
  - Risk: medium
  - Impact: no traffic is interrupted
  - Does not fix: the reason for taking it out of service
  - Result: 10.0.2.4:80 back in 10.9.0.3:90
