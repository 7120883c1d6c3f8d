with:
  pid: 25
  start_time: 2500
card: |
  give keepalived real-time priority
  Lets keepalived run at once, although the CPUs are busy.
  - Change: keepalived[25] in keepalived.service: scheduling other -> rr, real-time priority 50
  - Does: Gives keepalived (process 25) real-time priority 50.
  - Does: Watches it for 40 seconds, and undoes this if it still waits for a CPU.
  - Risk: medium
  - Impact: keepalived goes before all other programs, on at most 95 % of a CPU
  - Does not fix: what uses up the CPUs; scripts that keepalived starts may still time out; lost when keepalived restarts
  - To keep it: Add "vrrp_rt_priority 50" to global_defs in /etc/keepalived/keepalived.conf.
  Undo: give keepalived its usual priority again
  It waits for a CPU like other programs.
  - Change: keepalived[25] in keepalived.service: scheduling rr -> other, no real-time priority
  - Risk: medium
  - Impact: if it waits too long, another host takes over its virtual addresses
  - Does not fix: what uses up the CPUs
plan:
  precondition:
  - - - awk
      - '{ sub(/.*\) /, ""); print $20 }'
      - /proc/25/stat
    - equals
    - '2500'
  - - - awk
      - '{ sub(/.*\) /, ""); print $39, $38 }'
      - /proc/25/stat
    - equals
    - 0 0
  inverse:
  - - chrt
    - --other
    - --pid
    - '0'
    - '25'
  verify:
  - - - awk
      - '{ sub(/.*\) /, ""); print $20 }'
      - /proc/25/stat
    - equals
    - '2500'
  - - - awk
      - '{ sub(/.*\) /, ""); print $39, $38 }'
      - /proc/25/stat
    - equals
    - 2 50
  takes: 40
