about: A backend was down 12 minutes ago. The short burst after it, and the limit before the previous visit, do not count.
previous_visit_seconds_ago: 900
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows:
    earlier_errors:
      - {log: /var/log/nginx/error.log, count: 5, seconds_ago: 60, message: no live upstreams}
      - {log: /var/log/nginx/error.log, count: 140, seconds_ago: 720, message: no live upstreams}
    earlier_limits:
      - {log: /var/log/redis/redis.log, count: 1, seconds_ago: 800, message: max number of clients reached}
      - {log: journal, count: 1, seconds_ago: 1500, message: Too many open files}
expect:
  status: warning
  findings:
    - {id: errors-logged, event: true, severity: warning, summary: "140 times in /var/log/nginx/error.log, most recently 720 s ago"}
    - {id: limit-logged, event: true, severity: warning, summary: "redis.log, most recently 800 s ago"}
