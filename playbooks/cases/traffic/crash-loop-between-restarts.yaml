about: Two sweeps found the shop waiting for its next restart. The loop explains that, so its restart is not proposed.
facts:
  units: {manager: systemd, units: {shop.service: {name: shop.service, active: true, main_pid: 7, invocation: a, restarts: 9}}}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows:
    crash_loops: [{name: shop.service, program: shop, restarts: 9, crashes: 10, seconds: 95, last_exit: status 1}]
    stopped_services: [{unit: shop.service, program: shop, ports: [8000], state: has failed (status 1), confirmed: true}]
expect:
  status: critical
  findings:
    - {id: crash-loop, severity: critical, offers: []}
    - {id: service-down, explained_by: crash-loop, offers: [{action: service.restart}]}
