with: {unit: old.service}
facts:
  units:
    manager: systemd
    way_in: {processes: [], netns: "1", port: 22, peer: 10.0.0.9, device: eth0}
    units:
      old.service: {name: old.service, active: true, main_pid: 0, invocation: 5c3e}
    of_pid: {"900": old.service}
card: |
  restart old
  The service starts with new processes and sockets, and may briefly refuse connections. A config test is not possible, because netdiag knows none for this program.
  - Change: restart old.service
  - Runs: systemctl restart old.service
  - Risk: high
  - Impact: the restart drops open connections and applies pending config changes (configuration not tested)
  - Result: old.service restarted
  There is no undo.
plan:
  steps: [[systemctl, restart, old.service]]
