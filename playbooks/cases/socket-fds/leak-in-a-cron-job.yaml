about: Restarting cron leaves its jobs running (KillMode=process), so the job itself has to be terminated.
facts:
  units: {}
  netns: {}
  socket_fds:
    processes:
      - {pid: 9, process: backup, start_time: 77, netns: "1", netns_label: host, unit: cron.service, survives_restart: true, sockets: 300, by_state: {close_wait: 300}, fd_limit: 1024}
  left_open: {close_wait: {"9": 100}}
expect:
  status: warning
  findings:
    - {id: close-wait-leak, offers: [{action: process.terminate, with: {pid: 9, start_time: 77, kill_after: 30}}]}
