manager: sysv
with: {unit: shop}
card: |
  restart shop
  The service starts with new processes and sockets, and may briefly refuse connections. A config test is not possible, because netdiag knows none for this program.
  - Change: restart shop (main process 99)
  - Runs: service shop restart
  - Risk: high
  - Impact: the restart drops open connections and applies pending config changes (configuration not tested)
  - Result: shop restarted
  There is no undo.
plan:
  steps: [[service, shop, restart]]
  inverse: []
