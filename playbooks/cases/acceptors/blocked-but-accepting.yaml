about: The workers were waiting for a file server in each sample, but the queue moved.
facts:
  left_open: {}
  units: {}
  netns:
    namespaces:
      '1': {id: '1', label: host, host: true}
      '2': {id: '2', label: shop}
  socket_fds: {}
  listen_queues: [{listeners: [{netns: '2', netns_label: shop, local: '0.0.0.0:80', port: 80, recv_q: 129, send_q: 128,
          inode: 77, process: nginx, pid: 7}]}, {listeners: [{netns: '2', netns_label: shop, local: '0.0.0.0:80',
          port: 80, recv_q: 129, send_q: 128, inode: 77, process: nginx, pid: 7}]}, {listeners: [{netns: '2', netns_label: shop,
          local: '0.0.0.0:80', port: 80, recv_q: 129, send_q: 128, inode: 77, process: nginx, pid: 7}]}]
  acceptors:
    acceptors: [{inode: 77, pid: 8, process: nginx, threads: 1, descriptors: 40, fd_limit: 1024, blocked: 1, blocked_in: rpc_wait_bit_killable},
      {inode: 77, pid: 9, process: nginx, threads: 1, descriptors: 40, fd_limit: 1024, blocked: 1, blocked_in: nfs_wait_bit_killable}]
expect:
  status: ok
