with: {unit: echo.socket}
facts:
  units:
    manager: systemd
    way_in: {processes: [], netns: "1", port: 22, peer: 10.0.0.9, device: eth0}
    units:
      app.service: {name: app.service, active: true, main_pid: 812, invocation: 5c3e}
    sockets:
      app.socket: {name: app.socket, service: app.service, listens: [], backlog: 128, started: 700}
      app-admin.socket: {name: app-admin.socket, service: app.service, listens: [], backlog: 128, started: 701}
      echo.socket: {name: echo.socket, service: "", listens: [], backlog: 128, started: 702}
      ssh.socket: {name: ssh.socket, service: "", listens: [], backlog: 128, started: 703}
card: |
  restart echo.socket
  The socket is closed and reopened. A config test is not possible, because netdiag knows none for this program.
  - Change: restart echo.socket
  - Runs: systemctl stop --job-mode=ignore-requirements echo.socket
  - Runs: systemctl start echo.socket
  - Risk: high
  - Impact: the restart drops open connections and applies pending config changes (configuration not tested)
  - Result: echo.socket restarted
  There is no undo.
plan:
  steps: [[systemctl, stop, --job-mode=ignore-requirements, echo.socket], [systemctl, start, echo.socket]]
