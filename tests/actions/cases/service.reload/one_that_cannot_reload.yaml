with: {unit: redis-server.service}
facts:
  units:
    manager: systemd
    way_in: {processes: [], netns: "1", port: 22, peer: 10.0.0.9, device: eth0}
    units:
      redis-server.service: {name: redis-server.service, active: true, main_pid: 83, invocation: 5c3e, can_reload: false}
refused: "redis-server.service does not support reloading (CanReload=no)"
