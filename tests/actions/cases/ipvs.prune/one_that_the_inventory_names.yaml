with:
  netns: host
  service: 10.9.0.1:6379/tcp
  real_server: 10.0.2.2:80
inventory:
  ipvs:
    10.9.0.1:6379/tcp:
    - 10.0.2.2:80
refused: 'the inventory lists 10.0.2.2:80 for 10.9.0.1:6379/tcp: repair or drain the server, or correct the inventory'
