manager: openrc
with: {unit: shop}
card: |
  restart shop
  It starts with new processes and new sockets.
  - Change: restart shop (main process 99)
  - Risk: high
  - Impact: open connections are closed, clients are refused until it is up, and any configuration edits take effect
  - Does not fix: a cause inside the application, such as a leak or a stall
  There is no undo.
plan:
  steps: [[rc-service, shop, restart]]
  inverse: []
