with: {netns: host, service: "[fd00:9::1]:53/udp", real_server: "[fd00:2::2]:53"}
facts:
  ipvs_servers:
    servers:
      host -u [fd00:9::1]:53 [fd00:2::2]:53:
        {use: flows, count: 4, options: -g -w 5}
plan:
  title: drain [fd00:2::2]:53 (weight 5 → 0)
card: |
  drain [fd00:2::2]:53 (weight 5 → 0)
  IPVS stops sending new clients to [fd00:2::2]:53.
  - Change: [fd00:2::2]:53 of [fd00:9::1]:53/udp is drained (weight 0)
  - Does: Stops if the service needs this server.
  - Does: Sets its weight to 0, so it gets no new clients.
  - Does: Rolls back if the service stops answering.
  - Runs: # Stops if the service needs this server.
  - Runs: ipvsadm -e -u '[fd00:9::1]:53' -r '[fd00:2::2]:53' -g -w 0
  - Runs: # Rolls back if the service stops answering.
  - Risk: medium
  - Impact: the server is in use (4 UDP flows), so it is only drained
  - Does not fix: its current clients stay on it; prune it again once they have gone
  - To keep it: If the table is loaded from a file at boot, save it again.
  - Result: [fd00:2::2]:53 weight 5 → 0
  Undo: undrain [fd00:2::2]:53 (weight 0 → 5)
  New clients are sent there as before.
  - Change: [fd00:2::2]:53 of [fd00:9::1]:53/udp gets new connections again (weight 5)
  - Risk: medium
  - Impact: clients cannot connect if the server is down
  - Does not fix: the reason for taking it out of service
  - Result: [fd00:2::2]:53 weight 0 → 5
