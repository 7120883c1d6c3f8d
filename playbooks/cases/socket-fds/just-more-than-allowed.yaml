about: One more than a hundred, of both kinds.
facts:
  units: {}
  netns: {}
  socket_fds:
    processes:
      - {pid: 9, process: api, netns: "1", netns_label: host, sockets: 202, descriptors: 202, fd_limit: 65536, by_state: {close_wait: 101}, detached: 101, unit: api.service}
  left_open: {close_wait: {"9": 100}, detached: {"9": 100}}
expect:
  status: warning
  findings:
    - id: close-wait-leak
      offers: [{action: service.restart, with: {unit: api.service}}]
    - id: tcp-socket-leak
      explained_by: close-wait-leak
      offers: [{action: service.restart, with: {unit: api.service}}]
