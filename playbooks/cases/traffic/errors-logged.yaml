about: A proxy connects to its backend, but rejects every response.
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows: {logged_errors: [{log: /var/log/nginx/error.log, count: 18, message: "upstream sent too big header while reading response header from upstream (10.0.0.2:8080)"}]}
expect: {status: warning, findings: [{id: errors-logged, summary: too big header}]}
