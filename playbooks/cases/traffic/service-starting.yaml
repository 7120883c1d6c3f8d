about: The shop is running its migration, and the search service is stuck while starting.
facts:
  units: {manager: systemd, units: {shop.service: {name: shop.service, active: true, main_pid: 7, invocation: a, restarts: 9}}}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows:
    stopped_services:
      - {unit: shop.service, program: shop, ports: [8000], state: is starting, confirmed: false, running: true,
         starting: true}
      - {unit: search.service, program: search, ports: [9200], state: has been starting for 12 min, confirmed: true,
         running: true, starting: true}
expect:
  status: critical
  findings:
    - {id: service-down, severity: critical, summary: search.service has been starting for 12 min, offers: []}
    - {id: service-down, severity: info, summary: "shop.service is starting, and nothing is listening on :8000", offers: []}
