about: A proxy without a backend closes every connection, and its log says why.
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows:
    closing_servers: [{netns: "1", netns_label: host, port: 5000, process: haproxy, closed: 20, attempts: 20, client: 203.0.113.9, logged: "haproxy: has no server available"}]
    logged_errors: [{log: journal, count: 20, message: "haproxy: <NOSRV>"}]
expect:
  status: warning
  findings:
    - {id: server-closes-connections, summary: no server available}
    - {id: errors-logged, explained_by: server-closes-connections}
