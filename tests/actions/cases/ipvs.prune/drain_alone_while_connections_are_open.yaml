with:
  netns: host
  service: 10.9.0.1:6379/tcp
  real_server: 10.0.2.3:80
card: |
  drain 10.0.2.3:80 (weight 1 → 0)
  IPVS stops sending new clients to 10.0.2.3:80.
  - Change: 10.0.2.3:80 of 10.9.0.1:6379/tcp is drained (weight 0)
  - Does: Stops if the service needs this server.
  - Does: Sets its weight to 0, so it gets no new clients.
  - Does: Rolls back if the service stops answering.
  - Runs: # Stops if the service needs this server.
  - Runs: ipvsadm -e -t 10.9.0.1:6379 -r 10.0.2.3:80 -m -w 0
  - Runs: # Rolls back if the service stops answering.
  - Risk: medium
  - Impact: the server is in use (3 open connections), so it is only drained
  - Does not fix: its current clients stay on it; prune it again once they have gone
  - To keep it: If the table is loaded from a file at boot, save it again.
  - Result: 10.0.2.3:80 weight 1 → 0
  Undo: undrain 10.0.2.3:80 (weight 0 → 1)
  New clients are sent there as before.
  - Change: 10.0.2.3:80 of 10.9.0.1:6379/tcp gets new connections again (weight 1)
  - Risk: medium
  - Impact: clients cannot connect if the server is down
  - Does not fix: the reason for taking it out of service
  - Result: 10.0.2.3:80 weight 0 → 1
plan:
  steps:
  - [netdiag-ipvs, may-drain, -t, '10.9.0.1:6379', '10.0.2.3:80']
  - [ipvsadm, -e, -t, '10.9.0.1:6379', -r, '10.0.2.3:80', -m, -w, '0']
  - [netdiag-ipvs, service-works, -t, '10.9.0.1:6379', '10.0.2.3:80']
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
      - -t
      - 10.9.0.1:6379
      - 10.0.2.3:80
    - equals
    - -m -w 1
  inverse:
  - [ipvsadm, -e, -t, '10.9.0.1:6379', -r, '10.0.2.3:80', -m, -w, '1']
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
      - -t
      - 10.9.0.1:6379
      - 10.0.2.3:80
    - equals
    - -m -w 0
  takes: 0
  rests: 60
