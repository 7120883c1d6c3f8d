with:
  netns: host
  service: 10.9.0.1:6379/tcp
  real_server: 10.0.2.2:80
card: |
  remove 10.0.2.2:80 from 10.9.0.1:6379
  IPVS stops sending new connections to 10.0.2.2:80.
  - Change: 10.0.2.2:80 of 10.9.0.1:6379/tcp gets no new connections, and is removed once it has no active one
  - Does: Sets the weight of 10.0.2.2:80 to 0, so it gets no new connections.
  - Does: Waits up to 45 seconds for its connections to end, and rolls back if they do not.
  - Does: Deletes it from the IPVS table.
  - Runs: ipvsadm -e -t 10.9.0.1:6379 -r 10.0.2.2:80 -m -w 0
  - Runs: # Waits up to 45 seconds for its connections to end, and rolls back if they do not.
  - Runs: ipvsadm -d -t 10.9.0.1:6379 -r 10.0.2.2:80
  - Risk: medium
  - Impact: connections to the other servers are not affected; runs only if the server is unchanged for 60 seconds
  - To keep it: a saved table that is loaded at boot brings the server back. Save the table again, if it is loaded from a file at boot.
  - Result: 10.0.2.2:80 removed from 10.9.0.1:6379
  Undo: add 10.0.2.2:80 to 10.9.0.1:6379 again
  New clients are sent there as before.
  - Change: 10.0.2.2:80 of 10.9.0.1:6379/tcp is put back and gets new connections again (weight 1)
  - Risk: medium
  - Impact: they cannot connect if it is still down
  - Does not fix: the reason why the server was stale
  - Result: 10.0.2.2:80 back in 10.9.0.1:6379
plan:
  steps:
  - - ipvsadm
    - -e
    - -t
    - 10.9.0.1:6379
    - -r
    - 10.0.2.2:80
    - -m
    - -w
    - '0'
  - - sh
    - -c
    - "read -r up rest </proc/uptime; end=$((${up%.*} + $4))\nwhile :; do\n  active=$(ipvsadm -Ln \"$1\" \"$2\" |\
      \ awk -v server=\"$3\" '$1 == \"->\" && $2 == server { print $5 }')\n  [ \"${active:-0}\" -gt 0 ] || exit 0\n\
      \  read -r up rest </proc/uptime\n  [ \"${up%.*}\" -lt \"$end\" ] || {\n    echo \"$active connections are still\
      \ active: the drain needs more time\"; exit 1; }\n  sleep 1\ndone"
    - sh
    - -t
    - 10.9.0.1:6379
    - 10.0.2.2:80
    - '45'
  - - ipvsadm
    - -d
    - -t
    - 10.9.0.1:6379
    - -r
    - 10.0.2.2:80
  precondition:
  - - - readlink
      - /proc/self/ns/net
    - equals
    - net:[4026531840]
  - - - sh
      - -c
      - "{ ipvsadm -Sn && ipvsadm -Ln \"$1\" \"$2\" --thresholds; } | awk -v kind=\"$1\" -v service=\"$2\" -v server=\"\
        $3\" '\n  $1 == \"-a\" && $2 == kind && $3 == service && $5 == server { how = $6 \" \" $7 \" \" $8; next }\n\
        \  $1 == \"-a\" && $2 == kind && $3 == service && $8 > 0 { others = 1 }\n  $1 == \"->\" && $2 == server {\
        \ limits = $3 \" \" $4 }\n  END { print (how == \"\" ? \"absent\" : how \" \" limits) \", others \" (others\
        \ ? \"yes\" : \"no\") }'"
      - sh
      - -t
      - 10.9.0.1:6379
      - 10.0.2.2:80
    - equals
    - -m -w 1 0 0, others yes
  inverse:
  - - ipvsadm
    - -a
    - -t
    - 10.9.0.1:6379
    - -r
    - 10.0.2.2:80
    - -m
    - -w
    - '1'
  - - ipvsadm
    - -e
    - -t
    - 10.9.0.1:6379
    - -r
    - 10.0.2.2:80
    - -m
    - -w
    - '1'
  verify:
  - - - readlink
      - /proc/self/ns/net
    - equals
    - net:[4026531840]
  - - - sh
      - -c
      - "{ ipvsadm -Sn && ipvsadm -Ln \"$1\" \"$2\" --thresholds; } | awk -v kind=\"$1\" -v service=\"$2\" -v server=\"\
        $3\" '\n  $1 == \"-a\" && $2 == kind && $3 == service && $5 == server { how = $6 \" \" $7 \" \" $8; next }\n\
        \  $1 == \"-a\" && $2 == kind && $3 == service && $8 > 0 { others = 1 }\n  $1 == \"->\" && $2 == server {\
        \ limits = $3 \" \" $4 }\n  END { print (how == \"\" ? \"absent\" : how \" \" limits) \", others \" (others\
        \ ? \"yes\" : \"no\") }'"
      - sh
      - -t
      - 10.9.0.1:6379
      - 10.0.2.2:80
    - equals
    - absent, others yes
  takes: 45
  rests: 60
