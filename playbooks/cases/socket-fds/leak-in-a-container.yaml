about: No unit of the host is the container's own; its process can be ended, and its runtime starts it anew.
facts:
  units: {}
  netns: {}
  socket_fds:
    processes:
      - {pid: 9, start_time: 77, age: 1800.0, process: java, netns: "1", netns_label: shop-api, sockets: 400, descriptors: 400, fd_limit: 65536, by_state: {close_wait: 300}, container: shop-api}
  left_open: {close_wait: {"9": 100}}
expect:
  status: warning
  findings:
    - {id: close-wait-leak, evidence: {container: shop-api, unit: "", gathered_per_hour: 600.0}, offers: [{action: process.terminate, with: {pid: 9, start_time: 77, kill_after: 30}, say: Its container restarts}]}
