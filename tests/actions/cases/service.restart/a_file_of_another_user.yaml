with: {unit: nginx.service}
facts:
  unit_details: {units: {nginx.service: {name: nginx.service, software: nginx, untestable: untrusted}}}
plan:
  steps: [[systemctl, restart, nginx.service]]
card: |
  restart nginx
  The service starts with new processes and sockets, and may briefly refuse connections. A config test is not possible, because another user can modify the program or a file that it loads.
  - Change: restart nginx.service (main process 812)
  - Runs: systemctl restart nginx.service
  - Risk: high
  - Impact: the restart drops open connections and applies pending config changes (configuration not tested)
  - Result: nginx.service restarted
  There is no undo.
