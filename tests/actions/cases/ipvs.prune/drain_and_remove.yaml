with:
  netns: host
  service: 10.9.0.1:6379/tcp
  real_server: 10.0.2.2:80
facts:
  ipvs_servers:
    servers:
      host -t 10.9.0.1:6379 10.0.2.2:80:
        {use: refusing, count: 0, options: -m -w 1}
card: |
  remove 10.0.2.2:80 from 10.9.0.1:6379
  IPVS stops sending new clients to 10.0.2.2:80.
  - Change: 10.0.2.2:80 of 10.9.0.1:6379/tcp is removed
  - Does: Stops if the server is in use, or the service needs it.
  - Does: Sets its weight to 0, so it gets no new clients.
  - Does: Deletes it from the IPVS table.
  - Does: Rolls back if the service stops answering.
  - Runs: # Stops if the server is in use, or the service needs it.
  - Runs: ipvsadm -e -t 10.9.0.1:6379 -r 10.0.2.2:80 -m -w 0
  - Runs: ipvsadm -d -t 10.9.0.1:6379 -r 10.0.2.2:80
  - Runs: # Rolls back if the service stops answering.
  - Why: The server is dead (its port is closed).
  - Risk: medium
  - Impact: if the server recovers, it gets no clients until it is added again
  - To keep it: If the table is loaded from a file at boot, save it again.
  - Result: 10.0.2.2:80 removed from 10.9.0.1:6379
  Undo: add 10.0.2.2:80 to 10.9.0.1:6379 again
  New clients are sent there as before.
  - Change: 10.0.2.2:80 of 10.9.0.1:6379/tcp is put back and gets new connections again (weight 1)
  - Risk: medium
  - Impact: clients cannot connect if the server is down
  - Does not fix: the reason for taking it out of service
  - Result: 10.0.2.2:80 back in 10.9.0.1:6379
plan:
  steps:
  - [netdiag-ipvs, may-remove, -t, '10.9.0.1:6379', '10.0.2.2:80']
  - [ipvsadm, -e, -t, '10.9.0.1:6379', -r, '10.0.2.2:80', -m, -w, '0']
  - [ipvsadm, -d, -t, '10.9.0.1:6379', -r, '10.0.2.2:80']
  - [netdiag-ipvs, service-works, -t, '10.9.0.1:6379', '10.0.2.2:80']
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
      - 10.0.2.2:80
    - equals
    - -m -w 1
  inverse:
  - [ipvsadm, -a, -t, '10.9.0.1:6379', -r, '10.0.2.2:80', -m, -w, '1']
  - [ipvsadm, -e, -t, '10.9.0.1:6379', -r, '10.0.2.2:80', -m, -w, '1']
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
      - 10.0.2.2:80
    - equals
    - absent
  takes: 0
  rests: 60
