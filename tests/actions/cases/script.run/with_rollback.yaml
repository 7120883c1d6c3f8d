with: {script: unban, jail: sshd, address: 203.0.113.9}
facts:
  scripts:
    declared:
      unban:
        description: Lift a fail2ban ban
        risk: low
        user: root
        timeout: 20
        parameters: {jail: choice sshd nginx, address: address 203.0.113.0/24}
        command: [/usr/local/sbin/unban, lift, "{jail}", "{address}"]
        rollback: [/usr/local/sbin/unban, restore, "{jail}", "{address}"]
        sha256: {command: ca978112ca1bbdcafac231b39a23dc4da786eff8147c4e72b9807785afee48bb, rollback: ca978112ca1bbdcafac231b39a23dc4da786eff8147c4e72b9807785afee48bb, declaration: 3e23e8160039594a33894f6564e1b1348bbd7a0088d42c4acb73eeaed59c009d}
        refused: ""
plan:
  steps: [[netdiag-script, run, unban, jail=sshd, address=203.0.113.9]]
  runs: [/usr/local/sbin/unban, lift, sshd, 203.0.113.9]
  inverse: [[netdiag-script, rollback, unban, jail=sshd, address=203.0.113.9]]
card: |
  run unban jail=sshd address=203.0.113.9
  Lift a fail2ban ban.
  - Change: run /usr/local/sbin/unban lift sshd 203.0.113.9 as root (SHA-256 ca978112ca1b)
  - Runs: /usr/local/sbin/unban lift sshd 203.0.113.9
  - Risk: low
  - Impact: the script runs as root for at most 20 s
  - Result: unban jail=sshd address=203.0.113.9 completed
  Undo: run /usr/local/sbin/unban restore sshd 203.0.113.9
  Reverts unban jail=sshd address=203.0.113.9.
  - Change: run /usr/local/sbin/unban restore sshd 203.0.113.9 as root (SHA-256 ca978112ca1b)
  - Risk: low
  - Impact: the rollback script runs as root for at most 20 s
  - Result: unban jail=sshd address=203.0.113.9 rolled back
