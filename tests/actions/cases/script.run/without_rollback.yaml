with: {script: failover}
facts:
  scripts:
    declared:
      failover:
        description: Promote the standby.
        risk: high
        user: postgres
        timeout: 300
        parameters: {}
        command: [/opt/failover]
        rollback: []
        sha256: {command: 2e7d2c03a9507ae265ecf5b5356885a53393a2029d241394997265a1a25aefc6, declaration: 3e23e8160039594a33894f6564e1b1348bbd7a0088d42c4acb73eeaed59c009d}
        refused: ""
plan:
  steps: [[netdiag-script, run, failover]]
  step_limit: 330
card: |
  run failover
  Promote the standby.
  - Change: run /opt/failover as postgres (SHA-256 2e7d2c03a950)
  - Runs: /opt/failover
  - Risk: high
  - Impact: the script runs as postgres for at most 300 s
  - Result: failover completed
  There is no undo.
