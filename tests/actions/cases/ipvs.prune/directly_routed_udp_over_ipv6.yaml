with:
  netns: host
  service: '[fd00:9::1]:53/udp'
  real_server: '[fd00:2::2]:53'
card: |
  remove [fd00:2::2]:53 from [fd00:9::1]:53/udp
  IPVS stops sending new connections to [fd00:2::2]:53.
  - Change: [fd00:2::2]:53 of [fd00:9::1]:53/udp gets no new connections, and is removed once it has no active one
  - Does: Sets the weight of [fd00:2::2]:53 to 0, so it gets no new connections.
  - Does: Waits up to 45 seconds for its connections to end, and rolls back if they do not.
  - Does: Deletes it from the IPVS table.
  - Runs: ipvsadm -e -u '[fd00:9::1]:53' -r '[fd00:2::2]:53' -g -w 0
  - Runs: # Waits up to 45 seconds for its connections to end, and rolls back if they do not.
  - Runs: ipvsadm -d -u '[fd00:9::1]:53' -r '[fd00:2::2]:53'
  - Risk: medium
  - Impact: connections to the other servers are not affected; runs only if the server is unchanged for 60 seconds
  - To keep it: a saved table that is loaded at boot brings the server back. Save the table again, if it is loaded from a file at boot.
  - Result: [fd00:2::2]:53 removed from [fd00:9::1]:53/udp
  Undo: add [fd00:2::2]:53 to [fd00:9::1]:53/udp again
  New clients are sent there as before.
  - Change: [fd00:2::2]:53 of [fd00:9::1]:53/udp is put back and gets new connections again (weight 5)
  - Risk: medium
  - Impact: they cannot connect if it is still down
  - Does not fix: the reason why the server was stale
  - Result: [fd00:2::2]:53 back in [fd00:9::1]:53/udp
plan:
  steps:
  - - ipvsadm
    - -e
    - -u
    - '[fd00:9::1]:53'
    - -r
    - '[fd00:2::2]:53'
    - -g
    - -w
    - '0'
  - - sh
    - -c
    - "read -r up rest </proc/uptime; end=$((${up%.*} + $4))\nwhile :; do\n  active=$(ipvsadm -Ln \"$1\" \"$2\" |\
      \ awk -v server=\"$3\" '$1 == \"->\" && $2 == server { print $5 }')\n  [ \"${active:-0}\" -gt 0 ] || exit 0\n\
      \  read -r up rest </proc/uptime\n  [ \"${up%.*}\" -lt \"$end\" ] || {\n    echo \"$active connections are still\
      \ active: the drain needs more time\"; exit 1; }\n  sleep 1\ndone"
    - sh
    - -u
    - '[fd00:9::1]:53'
    - '[fd00:2::2]:53'
    - '45'
  - - ipvsadm
    - -d
    - -u
    - '[fd00:9::1]:53'
    - -r
    - '[fd00:2::2]:53'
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
      - -u
      - '[fd00:9::1]:53'
      - '[fd00:2::2]:53'
    - equals
    - -g -w 5 0 0, others yes
  inverse:
  - - ipvsadm
    - -a
    - -u
    - '[fd00:9::1]:53'
    - -r
    - '[fd00:2::2]:53'
    - -g
    - -w
    - '5'
  - - ipvsadm
    - -e
    - -u
    - '[fd00:9::1]:53'
    - -r
    - '[fd00:2::2]:53'
    - -g
    - -w
    - '5'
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
      - -u
      - '[fd00:9::1]:53'
      - '[fd00:2::2]:53'
    - equals
    - absent, others yes
