about: Clients have half-closed their long polls for six minutes. Another server has kept as many sockets for hours.
facts:
  units: {}
  netns: {}
  socket_fds:
    processes:
      - {pid: 8, process: api, netns: "1", sockets: 154, fd_limit: 20000, by_state: {close_wait: 150}, unit: api.service}
      - {pid: 9, process: node, netns: "1", sockets: 154, fd_limit: 20000, by_state: {close_wait: 150}, unit: poll.service}
  left_open: {close_wait: {"8": 100, "9": 100}, waited: {"8": 7200.0, "9": 360.0}}
expect:
  status: warning
  findings:
    - {id: close-wait-leak, scope: {process: api}, offers: [{action: service.restart}]}
    - {id: close-wait-leak, scope: {process: node}, offers: []}
