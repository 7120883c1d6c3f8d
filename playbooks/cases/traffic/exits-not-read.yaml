about: A unit has just been restarted for the ninth time, but the journal does not say why.
facts:
  units: {manager: systemd, units: {shop.service: {name: shop.service, active: true, main_pid: 7, invocation: a, restarts: 9}}}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows: {crash_loops: null}
expect: {status: unknown, undecided: [crash-loop]}
