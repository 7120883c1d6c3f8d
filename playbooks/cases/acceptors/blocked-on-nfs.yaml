about: Every worker waits for a file server.
facts:
  left_open:
    stalled: [{netns: '2', netns_label: shop, kind: tcp-listener, address: '0.0.0.0:80', port: 80, inode: 77, waiting: 129, certain: true}]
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
  status: critical
  findings:
  - {id: acceptor-blocked, scope: {local: '0.0.0.0:80', pid: 8}, summary: "nginx[8] is not accepting connections on 0.0.0.0:80 in shop: 1 of 1 threads are blocked in rpc_wait_bit_killable", cause: "FUSE file server"}
