with: {container: web}
facts:
  container_engine:
    engines: [{engine: docker}]
    containers:
      - {engine: docker, id: abababababababababababababababababababababababababababababababab, name: web, label: web, pid: 700}
  socket_fds:
    processes:
      - {age: 1, netns: "1", netns_label: host, unit: shop.service, sockets: 2, by_state: {}, detached: 0, close_wait_port: 0,
         descriptors: 9, fd_limit: 1024, pid: 650, start_time: 99, process: docker, pod: "", container: ""}
without: {container_details: "this version is not installed: run the installer"}
refused: shop.service runs docker, and may supervise web
