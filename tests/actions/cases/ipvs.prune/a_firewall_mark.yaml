with:
  netns: host
  service: mark 8
  real_server: 10.0.2.2:80
refused: 'a service with a firewall mark may cover many addresses: its servers are never drained or removed'
