about: A log of root in a directory that syslog can write to is named, and the host stays healthy.
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows:
    unreadable_logs: [/var/log/fail2ban.log]
    log_gaps: [{reason: unreadable, log: /var/log/fail2ban.log}]
expect: {status: ok, findings: [{id: logs-not-searched, summary: /var/log/fail2ban.log could not be read}]}
