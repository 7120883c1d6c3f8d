with: {unit: nginx.service}
facts:
  units:
    manager: systemd
    way_in: {processes: [], netns: "1", port: 22, peer: 10.0.0.9, device: eth0}
    units:
      nginx.service: {name: nginx.service, active: true, main_pid: 812, invocation: "", started: 5120344}
card: |
  restart nginx
  The service starts with new processes and sockets, and may briefly refuse connections. A config test is not possible, because netdiag knows none for this program.
  - Change: restart nginx.service (main process 812)
  - Runs: systemctl restart nginx.service
  - Risk: high
  - Impact: the restart drops open connections and applies pending config changes (configuration not tested)
  - Result: nginx.service restarted
  There is no undo.
plan:
  steps: [[systemctl, restart, nginx.service]]
  verify:
    - [[systemctl, show, -p, ActiveState, nginx.service], equals, ActiveState=active]
    - [[systemctl, show, -p, ActiveEnterTimestampMonotonic, nginx.service], differs, ActiveEnterTimestampMonotonic=5120344]
