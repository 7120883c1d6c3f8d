manager: sysv
with: {unit: shop}
card: |
  reload shop
  It rereads its configuration without interrupting service.
  - Change: reload shop (main process 99)
  - Runs: service shop reload
  - Risk: medium
  - Impact: connections stay open; any pending configuration edits take effect
  - Does not fix: settings that the service only reads when it starts
  - Result: shop reloaded
  There is no undo.
plan:
  steps: [[service, shop, reload]]
  inverse: []
