with:
  pid: 25
  start_time: 2500
card: |
  set keepalived scheduling SCHED_OTHER → SCHED_RR (real-time)
  It can send VRRP advertisements on time even when the CPUs are busy.
  - Change: keepalived[25] in keepalived.service: scheduling other -> rr, real-time priority 50
  - Does: Gives keepalived (process 25) real-time priority 50.
  - Does: Watches it for 40 seconds, and rolls back if it is still starved.
  - Runs: chrt --reset-on-fork --rr --pid 50 25
  - Runs: # Watches it for 40 seconds, and rolls back if it is still starved.
  - Risk: medium
  - Impact: keepalived preempts normal processes, for at most 95% of a CPU
  - Does not fix: the CPU load, so keepalived's scripts may still time out
  - To keep it: The priority is lost when keepalived restarts. To keep it, add "vrrp_rt_priority 50" to global_defs in /etc/keepalived/keepalived.conf.
  - Result: keepalived scheduling SCHED_OTHER → SCHED_RR (real-time)
  Undo: set keepalived scheduling SCHED_RR → SCHED_OTHER
  It competes for CPU time like any other process.
  - Change: keepalived[25] in keepalived.service: scheduling rr -> other, no real-time priority
  - Risk: medium
  - Impact: if it is starved, its VIPs fail over to another host
  - Does not fix: the cause of the CPU load
  - Result: keepalived scheduling SCHED_RR → SCHED_OTHER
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
