with: {pid: 4711, start_time: 987654}
card: |
  terminate legacy-api
  Frees its memory, its connections and its file descriptors.
  - Change: terminate legacy-api[4711] on the host
  - Does: Sends SIGTERM to legacy-api (pid 4711), and waits up to 90 s for it to exit.
  - Runs: kill -TERM 4711
  - Runs: # Waits up to 90 s for it to exit.
  - Risk: high
  - Impact: all its connections drop, and it stays down unless something starts it again
  - Result: legacy-api terminated
  There is no undo.
plan:
  takes: 90
  inverse: []
