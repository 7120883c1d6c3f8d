with: {unit: nginx.service}
facts:
  unit_details: {units: {nginx.service: {name: nginx.service, software: nginx}}}
plan:
  steps: [[netdiag-test-config, nginx.service], [systemctl, restart, nginx.service]]
card: |
  restart nginx
  The service starts with new processes and sockets, and may briefly refuse connections.
  - Change: restart nginx.service (main process 812)
  - Does: Tests the configuration (nginx -t), and stops if it has an error.
  - Does: systemctl restart nginx.service
  - Runs: nginx -t  # stops on an error
  - Runs: systemctl restart nginx.service
  - Risk: high
  - Impact: the restart drops open connections and applies pending config changes
  - Result: nginx.service restarted
  There is no undo.
