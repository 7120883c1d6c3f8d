about: A frozen unit is a deliberate pause, and gets no restart.
facts:
  left_open:
    stalled: [{netns: '2', netns_label: shop, kind: tcp-listener, address: '0.0.0.0:80', port: 80, inode: 77, waiting: 129, certain: true, obstacle: paused, age: 900}]
  units: {}
  netns:
    namespaces:
      '1': {id: '1', label: host, host: true}
      '2': {id: '2', label: shop}
  socket_fds: {}
  listen_queues: [{listeners: [{netns: '2', netns_label: shop, local: '0.0.0.0:80', port: 80, recv_q: 129, send_q: 128,
          inode: 77, process: nginx, pid: 7, unit: nginx.service, server: {restart: nginx.service}}]}, {listeners: [{netns: '2', netns_label: shop, local: '0.0.0.0:80',
          port: 80, recv_q: 129, send_q: 128, inode: 77, process: nginx, pid: 7, unit: nginx.service, server: {restart: nginx.service}}]}, {listeners: [{netns: '2', netns_label: shop,
          local: '0.0.0.0:80', port: 80, recv_q: 129, send_q: 128, inode: 77, process: nginx, pid: 7, unit: nginx.service, server: {restart: nginx.service}}]}]
  acceptors:
    acceptors: [{inode: 77, pid: 8, process: nginx, threads: 1, descriptors: 40, fd_limit: 1024, stopped: true}]
expect:
  status: warning
  findings:
  - {id: acceptor-stopped, summary: is stopped}
