about: Only the log about the destination that is expected to fail is ignored, not the one about a similar address.
inventory: {failing: [10.0.0.2, 80]}
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows:
    logged_errors:
      - {log: /var/log/old.log, count: 18, message: "connect to 10.0.0.2:9000 timed out"}
      - {log: /var/log/shop.log, count: 18, message: "connect to 10.0.0.25:8080 timed out"}
expect: {status: warning, findings: [{id: errors-logged, scope: {log: /var/log/shop.log}}]}
