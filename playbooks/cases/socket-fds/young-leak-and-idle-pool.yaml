about: A server is leaking its clients' sockets. Another process only has a pool whose server closed the connections.
facts:
  units: {}
  netns: {}
  socket_fds:
    processes:
      - {pid: 8, process: api, netns: "1", sockets: 301, fd_limit: 1024, by_state: {close_wait: 300}, close_wait_on_port: 300, unit: api.service}
      - {pid: 9, process: job, netns: "1", sockets: 300, fd_limit: 1024, by_state: {close_wait: 300}, close_wait_on_port: 1, unit: job.service}
  left_open: {close_wait: {"8": 100, "9": 100}, waited: {"8": 5.0, "9": 900.0}}
expect:
  status: warning
  findings:
    - {id: close-wait-leak, scope: {process: api}, offers: [{action: service.restart}]}
    - {id: close-wait-leak, scope: {process: job}, offers: []}
