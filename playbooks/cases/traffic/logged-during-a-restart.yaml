about: A few health checks failed while the backend restarted.
previous_visit_seconds_ago: 900
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows:
    earlier_errors: [{log: /var/log/nginx/error.log, count: 8, seconds_ago: 60, message: Connection refused}]
expect: {status: ok, findings: [{id: errors-logged, event: true, severity: info}]}
