about: An earlier burst of an error that is still being logged is not a second finding.
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows:
    logged_errors:
      - {log: /var/log/nginx/error.log, count: 12, seconds: 6, message: no live upstreams}
    earlier_errors:
      - {log: journal, count: 5, seconds_ago: 60, message: no live upstreams}
expect:
  status: warning
  findings:
    - {id: errors-logged, severity: warning, summary: 12 times in 6 s}
