about: A proxy has answered one request in ten with a 502 for four minutes.
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows:
    logged_errors: [{log: /var/log/nginx/access.log, count: 24, seconds: 240, message: HTTP 502}]
expect: {status: warning, findings: [{id: errors-logged, summary: 24 times in 240 s}]}
