about: Without a previous visit, five minutes of an access log are all that the checks need.
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows:
    log_gaps: [{reason: truncated, log: /var/log/nginx/access.log, seconds: 300}]
expect: {status: ok}
