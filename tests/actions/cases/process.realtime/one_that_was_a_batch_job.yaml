with:
  pid: 26
  start_time: 2600
card: |
  give keepalived real-time priority
  Lets keepalived run at once, although the CPUs are busy.
  - Change: keepalived[26] in 0123456789ab: scheduling batch -> rr, real-time priority 50
  - Does: Gives keepalived (process 26) real-time priority 50.
  - Does: Watches it for 40 seconds, and undoes this if it still waits for a CPU.
  - Risk: medium
  - Impact: keepalived goes before all other programs, on at most 95 % of a CPU
  - Does not fix: what uses up the CPUs; scripts that keepalived starts may still time out; lost when keepalived restarts
  - To keep it: Add "vrrp_rt_priority 50" to global_defs in /etc/keepalived/keepalived.conf.
  Undo: give keepalived its usual priority again
  It waits for a CPU like other programs.
  - Change: keepalived[26] in 0123456789ab: scheduling rr -> batch, no real-time priority
  - Risk: medium
  - Impact: if it waits too long, another host takes over its virtual addresses
  - Does not fix: what uses up the CPUs
plan:
  inverse:
  - - chrt
    - --batch
    - --pid
    - '0'
    - '26'
  precondition:
  - - - awk
      - '{ sub(/.*\) /, ""); print $20 }'
      - /proc/26/stat
    - equals
    - '2600'
  - - - awk
      - '{ sub(/.*\) /, ""); print $39, $38 }'
      - /proc/26/stat
    - equals
    - 3 0
