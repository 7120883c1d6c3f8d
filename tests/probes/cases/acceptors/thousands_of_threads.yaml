text: |
  holds 7 900 1024
  /proc/7/comm:java
  threads 7 9000 8990 12 0 rpc_wait_bit_killable
facts: {acceptors.0.threads: 9000, acceptors.0.blocked: 12, acceptors.0.stopped: false}
