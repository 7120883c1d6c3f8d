with:
  netns: host
  service: 10.9.0.1:6379/tcp
  real_server: 10.0.2.3:80
card: |
  drain 10.0.2.3:80 (weight 1 → 0)
  IPVS stops sending new connections to 10.0.2.3:80. Its 3 open connections continue.
  - Change: 10.0.2.3:80 of 10.9.0.1:6379/tcp gets no new connections (weight 0)
  - Does: Sets the weight of 10.0.2.3:80 to 0, so it gets no new connections.
  - Runs: ipvsadm -e -t 10.9.0.1:6379 -r 10.0.2.3:80 -m -w 0
  - Risk: medium
  - Impact: connections to the other servers are not affected; runs only if the server is unchanged for 60 seconds
  - Does not fix: the server stays in the table with weight 0
  - To keep it: a saved table that is loaded at boot brings the server back. Save the table again, if it is loaded from a file at boot.
  - Result: 10.0.2.3:80 weight 1 → 0
  Undo: undrain 10.0.2.3:80 (weight 0 → 1)
  New clients are sent there as before.
  - Change: 10.0.2.3:80 of 10.9.0.1:6379/tcp gets new connections again (weight 1)
  - Risk: medium
  - Impact: they cannot connect if it is still down
  - Does not fix: the reason why the server was stale
  - Result: 10.0.2.3:80 weight 0 → 1
plan:
  steps:
  - - ipvsadm
    - -e
    - -t
    - 10.9.0.1:6379
    - -r
    - 10.0.2.3:80
    - -m
    - -w
    - '0'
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
      - 10.0.2.3:80
    - equals
    - -m -w 1 0 0, others yes
  inverse:
  - - ipvsadm
    - -e
    - -t
    - 10.9.0.1:6379
    - -r
    - 10.0.2.3:80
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
      - 10.0.2.3:80
    - equals
    - -m -w 0 0 0, others yes
  takes: 0
  rests: 60
