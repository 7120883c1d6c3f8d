about: socket units as systemd 252 prints them, and one in the format of systemd 219, which has no InvocationID
text: |+
  manager systemd
  Backlog=2147483647
  Accept=no
  Listen=/run/systemd/journal/socket (Datagram)
  Listen=/run/systemd/journal/stdout (Stream)
  Id=systemd-journald.socket
  Triggers=systemd-journald.service
  ActiveState=active
  ActiveEnterTimestampMonotonic=660774740
  CanReload=no
  InvocationID=e7a7633ca88b466faf53ef256873cbc4

  Backlog=128
  Accept=yes
  ListenStream=[::]:7
  Id=echo.socket
  Triggers=
  ActiveState=active
  ActiveEnterTimestampMonotonic=5120344
  CanReload=no

  MainPID=83
  Id=redis-server.service
  Triggers=
  ActiveState=active
  ActiveEnterTimestampMonotonic=661774740
  CanReload=no

  ---
facts:
  sockets.systemd-journald.socket:
    {name: systemd-journald.socket, listens: [/run/systemd/journal/stdout], service: systemd-journald.service, backlog: 2147483647, started: 660774740}
  sockets.echo.socket: {name: echo.socket, listens: ["[::]:7"], service: "", backlog: 128, started: 5120344}
  units:
    redis-server.service: {name: redis-server.service, active: true, main_pid: 83, invocation: "", started: 661774740, can_reload: false, refuses_restart: false, kills_children: true, starts_unchecked: false, stopping: false, restarts: null, starting: false}
