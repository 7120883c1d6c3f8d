about: A crash loop is reported even if the state of the other services could not be read.
facts:
  units: {manager: systemd, units: {shop.service: {name: shop.service, active: true, main_pid: 7, invocation: a, restarts: 9}}}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows:
    crash_loops: [{name: shop.service, program: shop, restarts: 9, crashes: 10, seconds: 95, last_exit: status 1}]
    stopped_services: null
expect: {status: warning, findings: [{id: crash-loop, severity: warning}], undecided: [service-down]}
