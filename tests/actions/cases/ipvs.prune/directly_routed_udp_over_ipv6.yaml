with:
  netns: host
  service: '[fd00:9::1]:53/udp'
  real_server: '[fd00:2::2]:53'
facts:
  ipvs_servers:
    servers:
      host -u [fd00:9::1]:53 [fd00:2::2]:53:
        {use: unreachable, count: 0, options: -g -w 5}
card: |
  remove [fd00:2::2]:53 from [fd00:9::1]:53/udp
  IPVS stops sending new clients to [fd00:2::2]:53.
  - Change: [fd00:2::2]:53 of [fd00:9::1]:53/udp is removed
  - Does: Stops if the server is in use, or the service needs it.
  - Does: Sets its weight to 0, so it gets no new clients.
  - Does: Deletes it from the IPVS table.
  - Does: Rolls back if the service stops answering.
  - Runs: # Stops if the server is in use, or the service needs it.
  - Runs: ipvsadm -e -u '[fd00:9::1]:53' -r '[fd00:2::2]:53' -g -w 0
  - Runs: ipvsadm -d -u '[fd00:9::1]:53' -r '[fd00:2::2]:53'
  - Runs: # Rolls back if the service stops answering.
  - Why: The server is dead (its address is unreachable).
  - Risk: medium
  - Impact: if the server recovers, it gets no clients until it is added again
  - To keep it: If the table is loaded from a file at boot, save it again.
  - Result: [fd00:2::2]:53 removed from [fd00:9::1]:53/udp
  Undo: add [fd00:2::2]:53 to [fd00:9::1]:53/udp again
  New clients are sent there as before.
  - Change: [fd00:2::2]:53 of [fd00:9::1]:53/udp is put back and gets new connections again (weight 5)
  - Risk: medium
  - Impact: clients cannot connect if the server is down
  - Does not fix: the reason for taking it out of service
  - Result: [fd00:2::2]:53 back in [fd00:9::1]:53/udp
plan:
  steps:
  - [netdiag-ipvs, may-remove, -u, '[fd00:9::1]:53', '[fd00:2::2]:53']
  - [ipvsadm, -e, -u, '[fd00:9::1]:53', -r, '[fd00:2::2]:53', -g, -w, '0']
  - [ipvsadm, -d, -u, '[fd00:9::1]:53', -r, '[fd00:2::2]:53']
  - [netdiag-ipvs, service-works, -u, '[fd00:9::1]:53', '[fd00:2::2]:53']
  precondition:
  - - [readlink, /proc/self/ns/net]
    - equals
    - net:[4026531840]
  - - - sh
      - -c
      - |-
        { ipvsadm -Sn && ipvsadm -Ln "$1" "$2" --thresholds; } | awk -v kind="$1" -v service="$2" -v server="$3" '
          $1 == "-A" && $2 == kind && $3 == service { found = 1 }
          $1 == "-a" && $2 == kind && $3 == service && $5 == server { for (k = 6; k <= NF; k++) options = options " " $k }
          $1 == "->" && $2 == server { options = options ($3 ? " -x " $3 : "") ($4 ? " -y " $4 : "") }
          END { print (!found ? "no such service" : options == "" ? "absent" : substr(options, 2)) }'
      - sh
      - -u
      - '[fd00:9::1]:53'
      - '[fd00:2::2]:53'
    - equals
    - -g -w 5
  inverse:
  - [ipvsadm, -a, -u, '[fd00:9::1]:53', -r, '[fd00:2::2]:53', -g, -w, '5']
  - [ipvsadm, -e, -u, '[fd00:9::1]:53', -r, '[fd00:2::2]:53', -g, -w, '5']
  verify:
  - - [readlink, /proc/self/ns/net]
    - equals
    - net:[4026531840]
  - - - sh
      - -c
      - |-
        { ipvsadm -Sn && ipvsadm -Ln "$1" "$2" --thresholds; } | awk -v kind="$1" -v service="$2" -v server="$3" '
          $1 == "-A" && $2 == kind && $3 == service { found = 1 }
          $1 == "-a" && $2 == kind && $3 == service && $5 == server { for (k = 6; k <= NF; k++) options = options " " $k }
          $1 == "->" && $2 == server { options = options ($3 ? " -x " $3 : "") ($4 ? " -y " $4 : "") }
          END { print (!found ? "no such service" : options == "" ? "absent" : substr(options, 2)) }'
      - sh
      - -u
      - '[fd00:9::1]:53'
      - '[fd00:2::2]:53'
    - equals
    - absent
