about: The table grew between two readings, so its contents are quoted with the later total.
facts:
  units: {}
  netns: {}
  socket_fds:
    processes: [{pid: 9, process: api, netns: "1", netns_label: host, sockets: 920, descriptors: 924, fd_limit: 1024}]
  left_open:
    tables: [{pid: 9, limit: 1024, descriptors: 940, clients: 933, groups: [{count: 933, label: TCP connections}]}]
expect:
  status: warning
  findings: [{id: fd-near-limit, summary: "940 of 1024 file descriptors, including 933", evidence: {descriptors: 940}}]
