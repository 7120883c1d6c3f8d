with:
  netns: host
  service: 10.9.0.1:6379/tcp
  real_server: 10.0.2.5:80
refused: the tunnel options of 10.0.2.5:80 could not be read
