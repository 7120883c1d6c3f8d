with: {pod: shop/live-0, container: stream}
facts:
  socket_fds:
    processes:
      - {age: 1, netns: "2", netns_label: host, unit: "", sockets: 900, by_state: {}, detached: 0, close_wait_port: 0,
         descriptors: 900, fd_limit: 1024, pid: 1231, start_time: 99, process: leaky, pod: shop/live-0, container: stream, container_id: abababababababababababababababababababababababababababababababab}
  container_runtime: {socket: /run/crio/crio.sock, client: /usr/bin/crictl}
way_in: {device: wg0}
refused: which this container may maintain
