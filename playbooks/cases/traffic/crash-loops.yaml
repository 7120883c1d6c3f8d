about: A unit and two containers keep crashing. Docker's events have only the last exit of one of them.
facts:
  units: {manager: systemd, units: {shop.service: {name: shop.service, active: true, main_pid: 7, invocation: a, restarts: 9}}}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows:
    crash_loops:
      - {name: shop.service, program: shop, restarts: 9, crashes: 9, seconds: 185, last_exit: signal 9}
      - {name: api, container: api, engine: docker, restarts: 40, crashes: 1, seconds: 35, last_exit: status 1}
      - {name: blog@alice, container: blog, engine: podman, user: alice, restarts: 3, crashes: 3, seconds: 50,
         last_exit: status 2}
expect:
  status: warning
  findings:
    - {id: crash-loop, summary: "shop.service is in a crash loop: it has failed 9 times in 3.1 min (signal 9)", offers: []}
    - {id: crash-loop, summary: "api is in a crash loop: it has been restarted 40 times (status 1)", offers: []}
    - {id: crash-loop, summary: blog@alice is in a crash loop, offers: []}
