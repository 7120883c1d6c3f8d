about: pid files with an init script; child processes belong to the unit, and a stale pid file is not a process
text: |+
  manager sysv
  nginx 812
  ssh 300
  haproxy 999
  odd not-a-pid
  ---
  1 0 3
  300 1 40
  812 1 50
  813 812 51
  814 813 52
  900 300 77
  950 1 80
facts:
  manager: sysv
  units.nginx: {name: nginx, active: true, main_pid: 812, invocation: "812:50", started: 0, can_reload: null, refuses_restart: false, kills_children: true, starts_unchecked: false, stopping: false, restarts: null, starting: false}
  units.haproxy: {name: haproxy, active: false, main_pid: 0, invocation: "", started: 0, can_reload: null, refuses_restart: false, kills_children: true, starts_unchecked: false, stopping: false, restarts: null, starting: false}
  units.odd: absent
  of_pid: {"300": ssh, "812": nginx, "813": nginx, "814": nginx, "900": ssh}
