with:
  pid: 26
  start_time: 2600
card: |
  set keepalived scheduling SCHED_BATCH → SCHED_RR (real-time)
  It can send VRRP advertisements on time even when the CPUs are busy.
  - Change: keepalived[26] in 0123456789ab: scheduling batch -> rr, real-time priority 50
  - Does: Gives keepalived (process 26) real-time priority 50.
  - Does: Watches it for 40 seconds, and rolls back if it is still starved.
  - Runs: chrt --reset-on-fork --rr --pid 50 26
  - Runs: # Watches it for 40 seconds, and rolls back if it is still starved.
  - Risk: medium
  - Impact: keepalived preempts normal processes, for at most 95% of a CPU
  - Does not fix: the CPU load, so keepalived's scripts may still time out
  - To keep it: The priority is lost when keepalived restarts. To keep it, add "vrrp_rt_priority 50" to global_defs in /etc/keepalived/keepalived.conf.
  - Result: keepalived scheduling SCHED_BATCH → SCHED_RR (real-time)
  Undo: set keepalived scheduling SCHED_RR → SCHED_BATCH
  It competes for CPU time like any other process.
  - Change: keepalived[26] in 0123456789ab: scheduling rr -> batch, no real-time priority
  - Risk: medium
  - Impact: if it is starved, its VIPs fail over to another host
  - Does not fix: the cause of the CPU load
  - Result: keepalived scheduling SCHED_RR → SCHED_BATCH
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
