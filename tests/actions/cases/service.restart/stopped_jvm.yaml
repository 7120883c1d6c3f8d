with: {unit: billing}
facts:
  unit_details:
    units:
      billing: {name: billing.service, state: failed, result: exit-code, was_stopped: true, switched_off: disabled}
plan:
  inverse: []
card: |
  start billing
  It was stopped.
  - Change: start billing.service (was stopped)
  - Runs: systemctl reset-failed billing.service
  - Runs: systemctl restart billing.service
  - Risk: high
  - Impact: the service starts with its current configuration; it was stopped and is disabled, so it may be down on purpose
  - Does not fix: the reason why it stopped
  - Result: billing.service started
  There is no undo.
