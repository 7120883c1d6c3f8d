about: Five minutes of an access log are not enough to rule out an event since the previous visit.
previous_visit_seconds_ago: 900
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows:
    log_gaps: [{reason: truncated, log: /var/log/nginx/access.log, seconds: 300}]
expect: {status: ok, findings: [{id: logs-not-searched, summary: only the last 5 min of /var/log/nginx/access.log}]}
