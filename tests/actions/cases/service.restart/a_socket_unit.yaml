with: {unit: app.socket}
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
  restart app.socket and app
  The socket is closed and reopened. A config test is not possible, because netdiag knows none for this program.
  - Change: restart app.socket, app-admin.socket, app.service
  - Runs: systemctl stop --job-mode=ignore-requirements app.socket app-admin.socket
  - Runs: systemctl stop --job-mode=ignore-requirements app.service
  - Runs: systemctl start app.socket app-admin.socket app.service
  - Risk: high
  - Impact: the restart drops open connections and applies pending config changes (configuration not tested)
  - Result: app.socket and app.service restarted
  There is no undo.
plan:
  steps:
    - [systemctl, stop, --job-mode=ignore-requirements, app.socket, app-admin.socket]
    - [systemctl, stop, --job-mode=ignore-requirements, app.service]
    - [systemctl, start, app.socket, app-admin.socket, app.service]
  verify:
    - [[systemctl, show, -p, ActiveState, app.socket], equals, ActiveState=active]
    - [[systemctl, show, -p, ActiveEnterTimestampMonotonic, app.socket], differs, ActiveEnterTimestampMonotonic=700]
    - [[systemctl, show, -p, ActiveState, app.service], equals, ActiveState=active]
    - [[systemctl, show, -p, InvocationID, app.service], differs, InvocationID=5c3e]
