with:
  netns: host
  service: 10.9.0.1:6379/tcp
  real_server: 10.0.2.5:80
refused: 10.0.2.5:80 uses the forwarding method Tunnel, which a rollback could not restore
